// The open requests of one process, which is active or passivated

import { element, read } from "./elements.js";
import { period } from "./words.js";

const REFRESH_MILLIS = 2000;

/** Reads the requests from the store, and returns a table, the reason for a failure, or null if there are none. */
export async function readRequests(hub, id) {
	const { requests, error } = await read("open-requests", { hub, id }).then(JSON.parse).catch(({ message }) => ({ error: message }));
	if (!requests) {
		return element("p", { className: "error" }, error);
	}
	const row = (kind, cells) => element("tr", {}, cells.map((cell) => element(kind, {}, cell)));
	return requests.length === 0 ? null : element("table", { className: "open-requests" },
			element("thead", {}, row("th", ["Request and recipient", "Age"])),
			element("tbody", {}, requests.map(({ name, recipient, ageMillis, timeoutReported }) => row("td", [
				[name, element("p", { className: "quiet" }, recipient)],
				[period(ageMillis), timeoutReported ? element("p", { className: "error" }, "timed out") : null]]))));
}

/** A section that polls the requests of a process while the page is visible. */
export class OpenRequests {

	section = element("section");
	#generation = 0;

	watch(hub, id) {
		this.stop();
		this.#refresh(hub, id, this.#generation);
	}

	stop() {
		this.#generation++;
		this.section.replaceChildren();
	}

	async #refresh(hub, id, generation) {
		if (generation !== this.#generation) {
			return;
		}
		const content = document.hidden ? null : await readRequests(hub, id);
		if (generation === this.#generation) {
			this.section.replaceChildren(...(content ? [element("h3", {}, "Open requests"), content] : []));
			setTimeout(() => this.#refresh(hub, id, generation), REFRESH_MILLIS);
		}
	}

}
