// A table of what is in the database, page by page. It is read on request only

import { remember } from "./address.js";
import { element, read } from "./elements.js";
import { time } from "./words.js";

const SYNONYMS = new Map([["failed", "dead"], ["asleep", "passivated"], ["awake", "active"]]);

export class Listing {

	#rows = element("tbody");
	#status = element("p", { role: "status" });
	#previous = element("button", { type: "button", className: "previous", onclick: () => this.#load(this.#cursors.slice(0, -1)) }, "Previous");
	#next = element("button", { type: "button", className: "next" }, "Next");
	/** The cursors of the pages up to the one that is shown. */
	#cursors = [""];
	#filters = {};
	#requests = 0;

	#form;
	#source;
	#hub;
	#columns;

	/** Takes the element with the filters, the address of the list, what gives the hub, and by heading what makes a cell of an item and its hub. */
	constructor(page, source, hub, columns) {
		this.#form = page.querySelector("form");
		this.#source = source;
		this.#hub = hub;
		this.#columns = Object.entries(columns).filter(([, cell]) => cell);
		const headings = element("tr", {}, this.#columns.map(([heading]) => element("th", { scope: "col" }, heading)));
		page.append(element("div", { className: "sheet" }, element("table", {}, element("thead", {}, headings), this.#rows)),
				element("footer", {}, this.#status, this.#previous, this.#next));
		this.#form.addEventListener("change", (event) => event.target.matches("select") && this.#apply());
		this.#form.addEventListener("submit", (event) => {
			event.preventDefault();
			this.#apply();
		});
	}

	open(parameters) {
		const word = parameters.status?.toLowerCase();
		const values = { ...parameters, status: SYNONYMS.get(word) ?? word };
		this.#form.reset();
		this.#form.querySelectorAll("[name]").forEach((field) => { field.value = values[field.name] ?? field.value; });
		// The node explains a status that the form does not offer
		this.#apply(word ? { status: values.status } : {});
	}

	#apply(overrides = {}) {
		this.#filters = { ...Object.fromEntries(new FormData(this.#form)), ...overrides, hub: this.#hub() };
		remember(this.#filters);
		this.#rows.replaceChildren();
		this.#next.disabled = this.#previous.disabled = true;
		this.#load([""]);
	}

	refresh() {
		this.#load(this.#cursors);
	}

	async #load(cursors) {
		const request = ++this.#requests;
		this.#status.textContent = "Loading…";
		const { items = [], next, error } = await read(this.#source, { ...this.#filters, cursor: cursors.at(-1) })
			.then(JSON.parse).catch(({ message }) => ({ error: message }));
		if (request !== this.#requests) {
			return;
		}
		this.#cursors = cursors;
		this.#rows.replaceChildren(...items.map((item) => element("tr", {},
				this.#columns.map(([heading, cell]) => element("td", { "data-heading": heading }, cell(item, this.#filters.hub) ?? null)))));
		this.#previous.disabled = cursors.length === 1;
		this.#next.disabled = !next;
		this.#next.onclick = () => this.#load([...cursors, next]);
		const none = next ? `None on page ${cursors.length}, but the next may have some.` : "None found.";
		this.#status.className = error ? "error" : "quiet";
		this.#status.textContent = error ?? (items.length === 0 ? none : `Page ${cursors.length}, as of ${time(Date.now())}`);
	}

}
