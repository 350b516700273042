// The page that groups dead letters by cause, and repeats or drops them in bulk

import { act } from "./actions.js";
import { link, remember } from "./address.js";
import { byId, element, read } from "./elements.js";
import { BulkProgress } from "./progress.js";
import { actions, button, moment, parties } from "./store.js";
import { count, time } from "./words.js";

const deadLetters = (value) => value === 1 ? "1 dead letter" : `${count(value)} dead letters`;

function sheet(className, items, columns) {
	const shown = Object.entries(columns).filter(([, cell]) => cell);
	return element("div", { className: `sheet ${className}` }, element("table", {},
			element("thead", {}, element("tr", {}, shown.map(([heading]) => element("th", { scope: "col" }, heading)))),
			element("tbody", {}, items.map((item) => element("tr", {}, shown.map(([heading, cell]) => element("td", { "data-heading": heading }, cell(item))))))));
}

export class DeadLetters {

	#form = byId("letters").querySelector("form");
	#status = element("p", { role: "status", tabIndex: -1 });
	#result = element("div", { className: "result" });
	#dialog = element("dialog", { "aria-labelledby": "confirmation-title" });
	#filter = {};
	#requests = 0;

	#hub;
	#writable;
	#progress;

	constructor(hub, writable) {
		this.#hub = hub;
		this.#writable = writable;
		this.#progress = new BulkProgress(writable, () => this.#load());
		byId("letters").append(this.#progress.element, this.#status, this.#result, this.#dialog);
		this.#form.addEventListener("submit", (event) => {
			event.preventDefault();
			this.#apply();
		});
	}

	open(parameters) {
		this.#form.querySelectorAll("input").forEach((field) => { field.value = parameters[field.name] ?? ""; });
		this.#progress.open(this.#hub());
		this.#apply();
	}

	close() {
		this.#dialog.close();
		this.#progress.close();
	}

	#apply() {
		this.#filter = Object.fromEntries([...new FormData(this.#form)].filter(([, value]) => value !== ""));
		remember(this.#filter);
		this.#load();
	}

	async #load() {
		const request = ++this.#requests;
		const filter = this.#filter;
		this.#result.replaceChildren();
		this.#status.textContent = "Loading…";
		const summary = await read("dead-letters", { ...filter, hub: this.#hub() }).then(JSON.parse).catch((error) => error);
		if (request !== this.#requests) {
			return;
		}
		const failed = summary instanceof Error;
		this.#status.className = failed ? "error" : "quiet";
		this.#status.replaceChildren(failed ? summary.message : `${deadLetters(summary.count)}${filter.cause ? " with the selected cause" : ""}, as of ${time(Date.now())}.`,
				summary.complete === false ? " Counting has reached its time limit, so there may be more. " : " ",
				Object.keys(filter).length > 0 ? link("letters", {}, "Clear the filter") : "");
		if (summary.count > 0) {
			this.#render(summary, filter);
		}
	}

	#render(summary, filter) {
		const hidden = summary.count - summary.groups.reduce((sum, group) => sum + group.count, 0);
		const only = ({ cause }) => ({ ...filter, cause });
		const scope = Object.entries(filter).map(([name, value]) => `${name}: ${value}`).join(", ") || "Every message and cause";
		this.#result.replaceChildren(
				sheet("groups", summary.groups, {
					"Count": (group) => link("letters", only(group), element("b", {}, count(group.count))),
					"Message": ({ message }) => message,
					"Cause": ({ exception, pattern }) => [element("code", {}, exception), element("p", { className: pattern ? "error" : "quiet" }, pattern ?? "with many different texts")],
					"Oldest": ({ oldest }) => moment(Date.parse(oldest.sentAt)),
					"Actions": this.#writable && ((group) => this.#buttons(group, only(group), `${group.message}, ${group.exception}: ${group.pattern ?? "any text"}`)),
				}),
				element("footer", {}, element("p", { className: "quiet" }, hidden > 0 ? `${deadLetters(hidden)} in smaller groups. Use the filter to see them.` : ""),
						this.#writable && hidden === 0 && summary.groups.length > 1 ? this.#buttons(summary, filter, scope, " all") : null),
				element("h3", {}, summary.count > summary.letters.length ? `The first ${summary.letters.length} messages` : "Messages"),
				sheet("examples", summary.letters, {
					"Id": ({ id }) => id,
					"Recipient": parties,
					"Message": ({ name }) => name,
					"Sent": ({ sentAt }) => moment(Date.parse(sentAt)),
					"Last error": ({ error }) => element("p", { className: "error" }, error ?? ""),
					"Actions": this.#writable && ((letter) => actions({ ...letter, status: "FAILED" },
							(action) => act(action, { hub: this.#hub(), id: letter.id }).then(() => this.#load()))),
				}));
	}

	#buttons(selection, filter, scope, suffix = "") {
		return ["Repeat", "Drop"].map((verb) => button(verb + suffix, `${verb}${suffix} ${deadLetters(selection.count)}. ${scope}`,
				() => this.#confirm(verb, selection, filter, scope)));
	}

	#confirm(verb, selection, filter, scope) {
		const drop = verb === "Drop";
		// A redrive by filter also works while further messages fail
		const exact = drop || Object.keys(filter).length === 0;
		const rate = element("input", { name: "rate", type: "number", min: 1, max: 1_000_000, value: 1000, required: true });
		const onsubmit = (event) => {
			event.preventDefault();
			this.#dialog.close();
			this.#status.focus();
			this.#progress.start(`${verb.toLowerCase()}-dead-letters`, { ...filter, rate: rate.valueAsNumber, ...(exact && { confirm: selection.confirm }) });
		};
		this.#dialog.replaceChildren(element("h2", { id: "confirmation-title" }, `${verb} ${deadLetters(selection.count)}?`),
				element("p", { className: "quiet" }, scope),
				element("p", {}, drop ? "The messages are deleted, and their requests fail. This cannot be undone."
					: `The messages are delivered again${exact ? "" : ", including further dead letters that match by now"}.`),
				element("form", { onsubmit }, element("label", {}, "Messages per second", rate),
						element("button", { type: "button", autofocus: true, onclick: () => this.#dialog.close() }, "Cancel"),
						element("button", { className: `confirm ${verb.toLowerCase()}` }, `${verb} ${count(selection.count)}`)));
		this.#dialog.showModal();
	}

}
