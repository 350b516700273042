// The parts of the cards that show live figures

import { byId, element } from "./elements.js";
import { count } from "./words.js";

const LIBRARY_FRAME = /^(java|javax|jakarta|jdk|sun|com\.sun|kotlin|reactor|org\.(springframework|apache|hibernate)|io\.(netty|micrometer|processhub\.(client|context|engine|supervisor|work)))\./;
const digits = new Intl.NumberFormat("en", { maximumSignificantDigits: 2 });

export const amount = (value) => value >= 100 ? count(Math.round(value)) : digits.format(value);
export const duration = (millis) => millis >= 1000 ? `${amount(millis / 1000)} s` : `${amount(millis)} ms`;
export const quiet = (text) => element("span", { className: "quiet" }, text);
export const heading = (title, note) => element("h2", {}, title, note ? element("small", {}, note) : null);

export function table(headings, rows) {
	return element("table", {}, element("thead", {}, element("tr", {}, headings.map((text) => element("th", { scope: "col" }, text)))),
			element("tbody", {}, rows.map(({ cells, className = "" }) => element("tr", { className },
					cells.map((cell, index) => element("td", { "data-heading": headings[index] }, cell))))));
}

/** Returns the innermost frame of the application, or null if the stack has none. */
export function ownFrame(stack) {
	const own = stack.find((frame) => !LIBRARY_FRAME.test(frame) && !frame.startsWith("..."));
	return own ? element("p", { className: "where" }, "In ", element("code", {}, own)) : null;
}

export const stackTrace = (stack) => element("ol", { className: "stack" },
		stack.map((frame) => element("li", { className: LIBRARY_FRAME.test(frame) ? "quiet" : "own" }, frame)));

/** Replaces the content of a card, unless the user is selecting its text, and keeps focus and scroll positions. */
export function fill(id, content) {
	const card = byId(id);
	const selection = getSelection();
	if (!selection.isCollapsed && card.contains(selection.anchorNode)) {
		return;
	}
	const focused = card.contains(document.activeElement) && document.activeElement.dataset.key;
	const scrolled = [...card.querySelectorAll(".stack")].map(({ scrollTop }) => scrollTop);
	card.hidden = !content;
	card.replaceChildren(...(content || []).filter((child) => child !== null));
	card.querySelectorAll(".stack").forEach((stack, index) => { stack.scrollTop = scrolled[index] ?? 0; });
	[...card.querySelectorAll("[data-key]")].find(({ dataset }) => dataset.key === focused)?.focus({ preventScroll: true });
}
