// The progress of the running bulk operations, and the results of those that were started in this browser tab

import { POST } from "./actions.js";
import { element, read } from "./elements.js";
import { count } from "./words.js";

const REFRESH_MILLIS = 500;
const LIST_MILLIS = 3000;
const STORAGE_PREFIX = "processhub.bulk:";

function describe({ action, status, total, changed, reason }) {
	const done = `${count(changed)} of ${count(total)} ${action === "drop" ? "dropped" : "repeated"}.`;
	switch (status) {
		case "selecting": return "Selecting the dead letters…";
		case "running": return done;
		case "completed": return `Completed: ${done}${changed < total ? " The others had already been repeated or dropped." : ""}`;
		case "stopped": return `Stopped: ${done}`;
		case "refused": return `${reason}.`;
		default: return `Interrupted: at least ${done} ${reason}.`;
	}
}

export class BulkProgress {

	element = element("ul", { className: "operations" });

	#hub;
	#writable;
	#onEnd;
	/** The ids of the operations that have a row. Closing the page replaces the set. */
	#shown = new Set();

	constructor(writable, onEnd) {
		this.#writable = writable;
		this.#onEnd = onEnd;
	}

	open(hub) {
		this.#hub = hub;
		Object.keys(sessionStorage).filter((key) => key.startsWith(STORAGE_PREFIX) && sessionStorage[key] === hub)
			.forEach((key) => this.#follow(this.#addRow(), { hub, id: key.slice(STORAGE_PREFIX.length) }));
		this.#discover(hub, this.#shown);
	}

	close() {
		this.#shown = new Set();
		this.element.replaceChildren();
	}

	async #discover(hub, shown) {
		while (shown === this.#shown) {
			// The summary of the page reports an unavailable database
			const list = document.hidden ? null : await read("bulk-operation", { hub }).then(JSON.parse).catch(() => null);
			if (shown === this.#shown) {
				list?.operations.filter(({ id }) => !shown.has(id)).forEach(({ id }) => this.#follow(this.#addRow(), { hub, id }));
			}
			await new Promise((resolve) => setTimeout(resolve, LIST_MILLIS));
		}
	}

	async start(action, parameters) {
		const hub = this.#hub;
		const row = this.#addRow();
		try {
			const { id } = JSON.parse(await read(action, { ...parameters, hub }, POST));
			sessionStorage[STORAGE_PREFIX + id] = hub;
			this.#follow(row, { hub, id });
		}
		catch ({ message }) {
			row.replaceChildren(element("p", { className: "error", role: "alert" }, message));
		}
	}

	#addRow() {
		return this.element.appendChild(element("li", {}, element("p", { role: "status" }, "Working…"), element("progress", { "aria-label": "Progress" })));
	}

	async #follow(row, operation) {
		if (!row.isConnected || this.#shown.has(operation.id)) {
			row.remove();
			return;
		}
		this.#shown.add(operation.id);
		const [text, bar] = row.children;
		const showError = ({ message }) => { text.textContent = message; };
		const onclick = () => read("stop-bulk-operation", operation, POST).then(() => { stop.disabled = true; }, showError);
		const stop = row.appendChild(element("button", { type: "button", className: "stop", hidden: !this.#writable, onclick }, "Stop"));
		while (row.isConnected) {
			const progress = await read("bulk-operation", operation).then(JSON.parse).catch((error) => {
				// Keep polling until the page is left
				if (error.cause === 404) {
					sessionStorage.removeItem(STORAGE_PREFIX + operation.id);
				}
				showError(error);
			});
			if (progress && row.isConnected) {
				text.textContent = describe(progress);
				bar.value = progress.changed / (progress.total || 1);
				if (!["selecting", "running"].includes(progress.status)) {
					sessionStorage.removeItem(STORAGE_PREFIX + operation.id);
					text.className = progress.reason ? "error" : "";
					bar.remove();
					stop.remove();
					this.#onEnd();
					return;
				}
			}
			await new Promise((resolve) => setTimeout(resolve, progress ? REFRESH_MILLIS : 4 * REFRESH_MILLIS));
		}
	}

}
