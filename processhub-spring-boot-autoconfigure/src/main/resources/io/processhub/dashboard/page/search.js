// Finds active and passivated processes by the beginning of their ids, as it is typed

import { ask, byId, element } from "./elements.js";
import { displayName, processes } from "./words.js";

const SHOWN_MATCHES = 12;
const DEBOUNCE_MILLIS = 150;
const field = byId("search");
const panel = byId("found");
const list = byId("matches");

export class Search {

	#hub;
	#open;
	#mark;
	#selected = -1;
	#shown = null;
	/** The matching ids in the store, or null if the store could not be searched. */
	#passivated = [];

	/** Takes what gives the hub, what opens a process, and what marks the cells that were found. */
	constructor(hub, open, mark) {
		this.#hub = hub;
		this.#open = open;
		this.#mark = mark;
		field.addEventListener("input", () => this.#search());
		field.addEventListener("focus", () => this.#search());
		field.addEventListener("keydown", (event) => this.#key(event));
		list.addEventListener("mousedown", (event) => event.preventDefault());
		list.addEventListener("click", (event) => this.#choose(event.target.closest("li")?.dataset.id));
		field.addEventListener("blur", () => this.#show(false));
		document.addEventListener("keydown", (event) => {
			if (event.key === "/" && !event.target.matches("input, select")) {
				event.preventDefault();
				field.focus();
			}
		});
	}

	/** Shows the active processes at once, and the passivated ones when the database has responded. */
	async #search() {
		const prefix = field.value.trim();
		this.#passivated = [];
		this.#select(-1);
		this.refresh();
		await new Promise((resume) => setTimeout(resume, DEBOUNCE_MILLIS));
		const ids = prefix === "" || prefix !== field.value.trim() ? [] : await ask("search-passivated", { hub: this.#hub(), prefix });
		if (prefix === field.value.trim()) {
			this.#passivated = ids;
			this.refresh();
		}
	}

	async refresh() {
		const prefix = field.value.trim();
		if (prefix === "") {
			this.#show(false);
			this.#mark(null);
			return;
		}
		const found = await ask("search", { hub: this.#hub(), prefix });
		if (found === null || prefix !== field.value.trim()) {
			return;
		}
		this.#mark(found.cells);
		const ids = this.#passivated;
		const passivated = (ids ?? []).filter((id) => !found.first.some(([active]) => active === id)).map((id) => [id, "passivated"]);
		const matches = [...found.first, ...passivated].sort(([one], [other]) => (other === prefix) - (one === prefix)).slice(0, SHOWN_MATCHES);
		const total = found.count + passivated.length;
		const summary = total === 0 ? `No ${ids ? "" : "active "}id begins with “${prefix}”`
				: (passivated.length > 0 && total > matches.length ? "At least " : "") + processes(total) + (total > matches.length ? `, the first ${matches.length}:` : "");
		byId("found-count").textContent = summary + (ids === null ? " (the store could not be searched)" : "");
		list.replaceChildren(...matches.map(([id, node], index) => element("li", { id: `match-${index}`, role: "option", "data-id": id },
				element("span", {}, displayName(id)), element("small", {}, node))));
		this.#select(prefix === this.#shown ? this.#selected : -1);
		this.#shown = prefix;
		this.#show(document.activeElement === field);
	}

	#show(visible) {
		panel.hidden = !visible;
		field.setAttribute("aria-expanded", visible);
	}

	#select(index) {
		const all = [...list.children];
		this.#selected = all.length === 0 ? -1 : Math.min(Math.max(index, -1), all.length - 1);
		all.forEach((each, i) => each.setAttribute("aria-selected", i === this.#selected));
		field.setAttribute("aria-activedescendant", this.#selected < 0 ? "" : `match-${this.#selected}`);
	}

	/** Returns the selected id or else the typed one, which may have messages or a journal even if no process has it. */
	#chosenId() {
		const ids = [...list.children].map(({ dataset }) => dataset.id);
		const typed = field.value.trim();
		return ids[this.#selected] ?? ids.find((id) => id.toLowerCase() === typed.toLowerCase()) ?? typed;
	}

	#choose(id) {
		if (id) {
			field.value = "";
			this.refresh();
			this.#open(id);
		}
	}

	#key(event) {
		switch (event.key) {
			case "ArrowDown": this.#select(this.#selected + 1); break;
			case "ArrowUp": this.#select(this.#selected - 1); break;
			case "Enter": this.#choose(this.#chosenId()); break;
			case "Escape": field.value = ""; this.refresh(); break;
			default: return;
		}
		event.preventDefault();
	}

}
