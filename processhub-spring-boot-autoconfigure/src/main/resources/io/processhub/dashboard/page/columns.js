// A column for each node, and for a while one for each that has gone

import { drainButton } from "./actions.js";
import { Cells, expand, fit } from "./cells.js";
import { ask, byId, element } from "./elements.js";
import { age, ago, count, displayName, processes } from "./words.js";

const GONE_MILLIS = 60_000;
const NAMES = 500;
const area = byId("nodes");
const tip = byId("tip");
const states = { r: "running", x: "running, just restarted", p: "standing by", f: "failed", w: "waiting for its node" };

class Column {

	heading = element("h2");
	load = element("p", { className: "load" });
	facts = element("p", { className: "facts" });
	canvas = element("canvas", { tabIndex: 0, role: "application" });
	cells = new Cells(this.canvas);
	drain;
	root;
	node = null;
	/** When it went, and how, if it has gone. */
	gone = null;

	constructor(board) {
		this.drain = drainButton(() => board.hub, () => this.node);
		this.root = element("article", { className: "node" }, this.heading, this.load, this.facts, this.canvas, this.drain);
		this.canvas.addEventListener("pointermove", (event) => board.point(this, this.cells.indexAt(event.offsetX, event.offsetY)));
		this.canvas.addEventListener("pointerleave", () => board.point(this, -1));
		this.canvas.addEventListener("click", () => board.choose(this));
		this.canvas.addEventListener("focus", () => this.canvas.matches(":focus-visible") && board.point(this, Math.max(0, this.cells.cursor)));
		this.canvas.addEventListener("blur", () => board.point(this, -1));
		this.canvas.addEventListener("keydown", (event) => this.#key(event, board));
	}

	#key(event, board) {
		const steps = { ArrowLeft: -1, ArrowRight: 1, ArrowUp: -this.cells.columns, ArrowDown: this.cells.columns, Home: -Infinity, End: Infinity };
		if (event.key in steps) {
			const last = this.cells.letters.length - 1;
			board.point(this, Math.min(last, Math.max(0, this.cells.cursor + steps[event.key])));
		}
		else if (event.key === "Enter" || event.key === " ") {
			board.choose(this);
		}
		else {
			return;
		}
		event.preventDefault();
	}

}

export class Columns {

	#hub;
	#open;
	#columns = new Map();
	#events = [];
	#local = null;

	/** Takes what gives the hub, and what opens a process. */
	constructor(hub, open) {
		this.#hub = hub;
		this.#open = open;
		new ResizeObserver(() => this.layOut()).observe(area);
		matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => this.layOut());
	}

	/** Whether the application lets the page do something to the hub. */
	open = false;

	get hub() {
		return this.#hub();
	}

	/** Returns the nodes that take processes. */
	targets() {
		return [...this.#columns.values()].filter(({ gone, node }) => gone === null && node.present && !node.drained).map(({ node: { id, name } }) => ({ id, name }));
	}

	clear() {
		this.#columns.clear();
		area.replaceChildren();
	}

	update({ nodes, local, events }) {
		this.#local = local;
		this.#events = events ?? this.#events;
		for (const node of nodes) {
			const column = this.#column(node.id);
			column.node = node;
			column.gone = null;
			if (node.cells !== undefined) {
				column.cells.show(expand(node.cells));
			}
		}
		const there = new Set(nodes.map((node) => node.id));
		for (const event of this.#events) {
			const went = event.kind === "NODE_LOST" || event.kind === "NODE_LEFT";
			if (went && !there.has(event.nodeId) && age(event.time) < GONE_MILLIS) {
				const column = this.#column(event.nodeId);
				column.node = { id: event.nodeId, name: event.node };
				column.gone = event;
			}
		}
		for (const [id, column] of this.#columns) {
			if (!there.has(id) && column.gone === null) {
				this.#remove(id);
			}
		}
		this.#describe();
		this.layOut();
	}

	#column(id) {
		if (!this.#columns.has(id)) {
			const column = new Column(this);
			this.#columns.set(id, column);
			area.append(column.root);
		}
		return this.#columns.get(id);
	}

	#remove(id) {
		this.#columns.get(id).root.remove();
		this.#columns.delete(id);
	}

	/** Returns the letters of all cells; capital ones only while they are pointed out. */
	letters() {
		return [...this.#columns.values()].filter(({ gone }) => gone === null)
			.map(({ cells }) => cells.glows ? cells.letters : cells.letters.toLowerCase().replaceAll("x", "r")).join("");
	}

	mark(found) {
		for (const [id, column] of this.#columns) {
			column.cells.found = found && (found[id] ?? [0, 0]);
			column.cells.draw();
		}
	}

	/** Points out the cells of a process, given by node. */
	pin(cells) {
		for (const [id, column] of this.#columns) {
			column.cells.pinned = cells[id] ?? -1;
			column.cells.draw();
		}
	}

	layOut() {
		const columns = [...this.#columns.values()];
		if (columns.length === 0 || area.closest("[hidden]")) {
			return;
		}
		const width = Math.min(...columns.map((column) => Math.floor(column.heading.getBoundingClientRect().width) - 1));
		const most = Math.max(...columns.map((column) => column.cells.letters.length));
		const grid = fit(most, width, Math.max(180, innerHeight - 420));
		for (const column of columns) {
			column.cells.layOut(grid, width);
			if (grid.labels) {
				this.#name(column, 0);
			}
		}
	}

	async #name(column, index) {
		const { cells } = column;
		if (cells.names[index] === undefined && column.gone === null) {
			const from = index - index % NAMES;
			const { letters } = cells;
			const names = await ask("names", { hub: this.#hub(), node: column.node.id, from });
			if (names !== null && letters === cells.letters) {
				names.forEach((name, i) => { cells.names[from + i] = name; });
				cells.draw();
			}
		}
		return cells.names[index];
	}

	async point(column, index) {
		const { cells } = column;
		if (index === cells.cursor && index >= 0) {
			return;
		}
		cells.cursor = index;
		cells.draw();
		if (index < 0 || column.gone !== null) {
			tip.hidden = true;
			return;
		}
		const name = await this.#name(column, index);
		if (name !== undefined && index === cells.cursor) {
			const [x, y, , height] = cells.box(index);
			const { left, top } = column.canvas.getBoundingClientRect();
			tip.replaceChildren(element("b", {}, displayName(name)), ` ${states[cells.letters[index]] ?? states[cells.letters[index].toLowerCase()]}`);
			tip.hidden = false;
			tip.style.left = `${Math.max(8, Math.min(left + x, innerWidth - tip.offsetWidth - 8))}px`;
			tip.style.top = `${top + y + height + 6}px`;
		}
	}

	async choose(column) {
		const name = column.cells.cursor >= 0 ? await this.#name(column, column.cells.cursor) : undefined;
		if (name !== undefined) {
			tip.hidden = true;
			this.#open(name);
		}
	}

	#describe() {
		const all = [...this.#columns.values()].reduce((sum, { gone, cells }) => sum + (gone === null ? cells.letters.length : 0), 0);
		for (const { gone, root, node, cells, heading, load, facts, canvas, drain } of this.#columns.values()) {
			heading.replaceChildren(node.name, ...(node.id === this.#local ? [element("small", {}, "serves this page")] : []));
			root.classList.toggle("gone", gone !== null);
			root.classList.toggle("lost", gone?.kind === "NODE_LOST");
			root.classList.toggle("absent", gone === null && !node.present);
			drain.hidden = !this.open || gone !== null || !node.present;
			drain.textContent = node.drained ? "Take processes again" : "Drain";
			if (gone === null) {
				const mine = cells.letters.length;
				const share = element("span", { className: "share" }, all === 0 ? "" : ` · ${Math.round(100 * mine / all)} %`);
				load.replaceChildren(element("strong", {}, count(mine)), element("span", { className: "unit" }, mine === 1 ? " process" : " processes"), share);
				const failed = cells.letters.replace(/[^fF]/g, "").length;
				const more = [node.present ? null : "not reachable: others take over", node.drained && "takes no processes", failed && `${count(failed)} failed`, node.restarts && `${count(node.restarts)} restarts`];
				facts.textContent = more.filter(Boolean).join(" · ");
				canvas.ariaLabel = `${node.name}: ${processes(mine)}. Use the arrow keys to select a process, and Enter to show it.`;
			}
		}
		this.describeGone();
	}

	describeGone() {
		for (const [id, { gone, load, facts, canvas }] of this.#columns) {
			if (gone === null) {
				continue;
			}
			if (age(gone.time) > GONE_MILLIS) {
				this.#remove(id);
				this.layOut();
				continue;
			}
			const heirs = new Map();
			for (const event of this.#events.filter((each) => each.fromId === id && each.kind !== "REBALANCED")) {
				heirs.set(event.node, (heirs.get(event.node) ?? 0) + event.count);
			}
			load.replaceChildren(element("strong", {}, gone.kind === "NODE_LOST" ? "Lost" : "Left"), ` ${ago(gone.time)}`);
			facts.textContent = [...heirs].map(([node, taken]) => `${count(taken)} → ${node}`).join(" · ");
			canvas.tabIndex = -1;
		}
	}

}
