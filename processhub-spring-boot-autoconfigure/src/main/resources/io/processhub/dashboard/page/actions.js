// What the page can do to the hub, if the application allows it

import { byId, element } from "./elements.js";

export const POST = { method: "POST", headers: { "X-ProcessHub": "dashboard" } };

const SHOWN_MILLIS = 10_000;
const answer = byId("answer");
let shown = null;

/** Asks the node to do something, and says what has come of it. */
export async function act(what, parameters) {
	say("Working…");
	try {
		const response = await fetch(`${what}?${new URLSearchParams(parameters)}`, POST);
		const plain = response.headers.get("Content-Type")?.startsWith("text/plain");
		say(plain ? await response.text() : `The application refused this (${response.status}).`);
	}
	catch {
		say("This node does not answer.");
	}
}

function say(text) {
	answer.textContent = text;
	answer.hidden = false;
	clearTimeout(shown);
	shown = setTimeout(() => { answer.hidden = true; }, SHOWN_MILLIS);
}

/** Returns a button that drains a node, or lets it take processes again. */
export function drainButton(hub, node) {
	const button = element("button", { type: "button", className: "action", hidden: true });
	button.addEventListener("click", () => {
		const { id, name, drained } = node();
		if (drained || confirm(`Move all processes away from ${name}, and let it take none?`)) {
			act(drained ? "undrain" : "drain", { hub: hub(), node: id });
		}
	});
	return button;
}

/** Returns a choice of nodes to move a process to. */
export function moveChoice(hub, id, nodes) {
	const choice = element("select", { "aria-label": `Move ${id} to another node` }, element("option", { value: "" }, "Move to…"),
			nodes.map((node) => element("option", { value: node.id }, node.name)));
	choice.addEventListener("change", () => {
		if (choice.value !== "") {
			act("move", { hub: hub(), id, node: choice.value });
			choice.value = "";
		}
	});
	return element("p", { className: "action" }, choice);
}
