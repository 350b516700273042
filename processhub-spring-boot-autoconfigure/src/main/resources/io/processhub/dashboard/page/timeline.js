// The journal of a process as a timeline of steps, attempts and waits

import { processLink } from "./address.js";
import { fill, heading, quiet } from "./cards.js";
import { element, read } from "./elements.js";
import { hasFailed, stepsOf, timeScale } from "./steps.js";
import { elapsed, simpleName, time } from "./words.js";

const LEGEND = { handler: "handler", done: "successful attempt", dead: "failure", retrying: "waiting for a retry", queued: "waiting",
	running: "running attempt", unknown: "unknown outcome", unrecorded: "waiting or running" };
const clock = new Intl.DateTimeFormat(undefined, { month: "short", day: "numeric", hour: "numeric", minute: "2-digit", second: "2-digit", fractionalSecondDigits: 3 });

export class Timeline {

	#query;
	#report = null;
	/** The loaded entries, newest first. */
	#entries = [];
	#next = null;
	#extended = false;
	#error = null;
	#expanded = new Set();
	#closed = false;

	constructor(query) {
		this.#query = query;
	}

	close() {
		this.#closed = true;
	}

	refresh(report) {
		this.#report = report;
		return this.#load({}, ({ entries, next }) => {
			// The earlier pages are kept only while they connect to the newest one
			const overlap = this.#extended && next ? this.#entries.findIndex(({ sequence }) => sequence === entries.at(-1)?.sequence) : -1;
			this.#extended = overlap >= 0;
			this.#entries = this.#extended ? [...entries, ...this.#entries.slice(overlap + 1)] : entries;
			this.#next = this.#extended ? this.#next : next;
		});
	}

	#loadEarlier() {
		const cursor = this.#next;
		this.#extended = true;
		this.#load({ cursor }, ({ entries, next }) => {
			if (cursor === this.#next) {
				this.#entries.push(...entries);
				this.#next = next;
			}
		});
	}

	async #load(parameters, onPage) {
		this.#error = await read("process-journal", { ...this.#query, ...parameters }).then(JSON.parse).then(onPage, ({ message }) => message);
		if (!this.#closed) {
			fill("timeline", this.#render());
		}
	}

	#render() {
		const error = this.#error ? element("p", { className: "error" }, `The journal cannot be read. ${this.#error}`) : null;
		if (this.#entries.length === 0) {
			return (error || this.#report.stored) && [heading("Timeline"),
				error ?? quiet("The journal is empty. A process type records its steps if it has, for example, @HubProcess(journal = \"30d\").")];
		}
		const steps = stepsOf(this.#entries.toReversed(), this.#report);
		const scale = timeScale(steps);
		const legend = Object.entries(LEGEND).filter(([kind]) => steps.some(({ bars }) => bars.some((bar) => bar.kind === kind)));
		const ticks = [0, 0.25, 0.5, 0.75, 1].map((position) => place("", position, position, position === 0 ? "0" : elapsed(scale.timeAt(position) - scale.start)));
		return [element("div", { className: "top" }, heading("Timeline", `From ${time(scale.start)}${scale.shortened.length > 0 ? ". Shaded periods are shortened" : ""}`),
				element("ul", { className: "key" }, legend.map(([kind, text]) => element("li", {}, element("span", { className: `bar ${kind}` }), text)))),
			error,
			this.#next ? element("button", { type: "button", className: "action", "data-key": "earlier", onclick: () => this.#loadEarlier() }, "Show earlier steps") : null,
			element("div", { className: "lane ruler", "aria-hidden": "true" }, element("span", { className: "ticks" }, ticks)),
			...steps.map((step) => this.#step(step, scale))];
	}

	#step({ key, status, symbol, title, note, start, end, bars, entries }, scale) {
		const draw = (bar) => Object.assign(place(`bar ${bar.kind}`, scale.positionOf(bar.start), scale.positionOf(bar.end), bar.label ?? ""),
				{ title: `${bar.text}: ${elapsed(bar.end - bar.start)}` });
		const lane = [element("span", { className: "label" }, element("span", { className: `symbol ${status}`, "aria-hidden": "true" }, symbol),
				element("strong", { title }, title), element("small", { title: note }, note)),
			element("span", { className: "track", "aria-hidden": "true" }, scale.shortened.map(([from, to]) => place("shortened", from, to)), bars.map(draw)),
			element("span", { className: "length" }, end > start ? elapsed(end - start) : "")];
		if (entries.length === 0) {
			return element("div", { className: "lane" }, lane);
		}
		return element("details", { open: this.#expanded.has(key) },
				element("summary", { className: "lane", "data-key": key, onclick: () => this.#expanded.delete(key) || this.#expanded.add(key) }, lane),
				element("ol", { className: "entries" }, entries.map(describeEntry)));
	}

}

/** Returns an element that covers a part of a track, given as fractions of its width. */
function place(className, from, to, text = "") {
	const part = element("span", { className }, text);
	part.style.left = `${100 * from}%`;
	part.style.width = `${100 * (to - from)}%`;
	return part;
}

function describeEntry(entry) {
	const { kind, name, attempt, outcome, durationMillis, node, sender, recipient, requestId, traceId, errorType, errorMessage, content } = entry;
	const facts = [kind !== "attempt" && attempt > 1 && `attempt ${attempt}`, kind === "request" ? `id ${requestId}` : outcome.replace("-", " "),
		durationMillis > 0 && elapsed(durationMillis), `on ${node}`, traceId && `trace ${traceId}`];
	const from = sender && (kind === "operator" || sender.startsWith("node:") ? sender.replace(/^node:/, "") : processLink(sender));
	return element("li", {}, element("time", { dateTime: entry.time }, clock.format(Date.parse(entry.time))), element("div", {},
			element("strong", {}, kind === "attempt" ? `attempt ${attempt ?? ""}` : (kind === "stop" ? name : `${kind} ${name}`)),
			kind === "request" && recipient ? [" to ", processLink(recipient)] : (from ? [" from ", from] : []), quiet(` · ${facts.filter(Boolean).join(" · ")}`),
			errorType ? element("p", { className: hasFailed(entry) ? "error" : "", title: errorType },
					element("code", {}, simpleName(errorType), errorMessage ? `: ${errorMessage}` : "")) : null,
			content ? element("pre", {}, content) : null));
}
