// The processes of a node as cells on a canvas: ten thousand of them are drawn in a few milliseconds

import { displayName } from "./words.js";

const GLOW_MILLIS = 8000;
const LABEL_WIDTH = 104;
const LABEL_HEIGHT = 26;
const SIZES = [20, 17, 14, 12, 10, 9, 8, 7, 6, 5, 4, 3];
const notes = { p: "standing by", f: "failed", w: "waiting", x: "restarted" };
const still = matchMedia("(prefers-reduced-motion: reduce)");

/** Turns "1200r2f" into one letter for each cell. */
export function expand(text) {
	return text.replace(/(\d+)(\D)/g, (_, times, letter) => letter.repeat(times));
}

/** Finds the greatest cells with which the fullest node fits; the same for all, so that areas can be compared. */
export function fit(most, width, height) {
	for (let columns = 1; columns <= 3 && width / columns >= LABEL_WIDTH; columns++) {
		if (Math.ceil(most / columns) * LABEL_HEIGHT <= height) {
			return { columns, width: Math.floor(width / columns), height: LABEL_HEIGHT, labels: true };
		}
	}
	const size = SIZES.find((each) => Math.ceil(most / Math.floor(width / each)) * each <= height) ?? SIZES.at(-1);
	return { columns: Math.floor(width / size), width: size, height: size, labels: false };
}

export class Cells {

	letters = "";
	names = [];
	/** The cells that are not veiled: the index of the first, and their number. */
	found = null;
	cursor = -1;
	/** The cell of the process that is looked at. */
	pinned = -1;
	#canvas;
	#grid = fit(0, 300, 300);
	#paths = new Map();
	#glowSince = -Infinity;
	#next = 0;

	constructor(canvas) {
		this.#canvas = canvas;
	}

	show(letters) {
		const news = (text) => text.replace(/[a-wyz]/g, "").length;
		if (news(letters) > news(this.letters)) {
			this.#glowSince = performance.now();
		}
		this.letters = letters;
		this.names = [];
	}

	layOut(grid, width) {
		this.#grid = grid;
		const height = Math.ceil(this.letters.length / grid.columns) * grid.height;
		const scale = devicePixelRatio;
		this.#canvas.width = Math.round(width * scale);
		this.#canvas.height = Math.round(height * scale);
		const { style } = this.#canvas;
		style.width = `${width}px`;
		style.height = `${height}px`;
		// Between two pixels of the screen it would be blurred
		style.marginLeft = "0";
		const { left } = this.#canvas.getBoundingClientRect();
		style.marginLeft = `${Math.ceil(left) - left}px`;
		this.#paths = this.#trace();
		this.draw();
	}

	/** Whether what has just changed is pointed out still. */
	get glows() {
		return performance.now() - this.#glowSince < GLOW_MILLIS;
	}

	get columns() {
		return this.#grid.columns;
	}

	indexAt(x, y) {
		const column = Math.floor(x / this.#grid.width);
		const index = Math.floor(y / this.#grid.height) * this.#grid.columns + column;
		return column < this.#grid.columns && index >= 0 && index < this.letters.length ? index : -1;
	}

	/** Returns where a cell is: x, y, width and height. */
	box(index) {
		const { columns, width, height } = this.#grid;
		return [(index % columns) * width, Math.floor(index / columns) * height, width, height];
	}

	draw() {
		clearTimeout(this.#next);
		const age = performance.now() - this.#glowSince;
		this.#paint(age);
		if (age < GLOW_MILLIS) {
			// Nobody needs sixty of them a second
			const pause = still.matches ? GLOW_MILLIS - age : 50;
			this.#next = setTimeout(() => this.draw(), pause);
		}
	}

	/** Collects the cells that look the same, to fill them at once. */
	#trace() {
		const paths = new Map();
		const path = (name) => paths.get(name) ?? paths.set(name, new Path2D()).get(name);
		const gap = this.#grid.height > 9 ? 2 : 1;
		for (let i = 0; i < this.letters.length; i++) {
			let [x, y, size, height] = this.box(i);
			if (this.#grid.labels) {
				path("chip").roundRect(x, y, size - 4, height - 4, 5);
				[x, y, size] = [x + 8, y + 6, 12];
			}
			const letter = this.letters[i];
			const side = size - gap;
			const kind = letter === "x" ? "r" : letter.toLowerCase();
			if (kind === "w") {
				path(kind).rect(x + side / 4, y + side / 4, side / 2, side / 2);
			}
			else if (kind === "p") {
				// Hollow
				const edge = Math.max(1, side / 6);
				path(kind).rect(x, y, side, side);
				path(kind).rect(x + edge, y + edge, side - 2 * edge, side - 2 * edge);
			}
			else {
				const more = kind === "f" ? gap : 0;
				path(kind).rect(x - more, y - more, side + 2 * more, side + 2 * more);
			}
			if (letter !== kind) {
				path(letter === "x" ? "restarted" : "arrived").rect(x, y, side, side);
			}
		}
		return paths;
	}

	#paint(age) {
		const context = this.#canvas.getContext("2d");
		const style = getComputedStyle(this.#canvas);
		const colour = (name) => style.getPropertyValue(`--${name}`);
		const fill = (name, path, alpha = 1) => {
			if (this.#paths.has(path)) {
				context.globalAlpha = alpha;
				context.fillStyle = colour(name);
				context.fill(this.#paths.get(path), path === "p" ? "evenodd" : "nonzero");
				context.globalAlpha = 1;
			}
		};
		context.setTransform(devicePixelRatio, 0, 0, devicePixelRatio, 0, 0);
		context.clearRect(0, 0, this.#canvas.width, this.#canvas.height);
		fill("chip", "chip");
		fill("running", "r");
		fill("running", "p");
		fill("waiting", "w");
		fill("failed", "f");
		if (age < GLOW_MILLIS) {
			const appear = still.matches ? 1 : Math.min(1, 0.2 + age / 400);
			const glow = still.matches ? 1 : Math.min(appear, (GLOW_MILLIS - age) / (GLOW_MILLIS / 2));
			fill("arrived", "arrived", glow);
			fill("restarted", "restarted", glow);
		}
		if (this.#grid.labels) {
			this.#label(context, colour("text"));
		}
		if (this.found) {
			this.#veil(context, colour("surface"));
		}
		this.#ring(context, this.pinned, colour("text"), 3);
		this.#ring(context, this.cursor, colour("text"), 0);
	}

	#ring(context, index, colour, room) {
		if (index >= 0 && index < this.letters.length) {
			const [x, y, width, height] = this.box(index);
			const gap = this.#grid.labels ? 4 : 1;
			context.strokeStyle = colour;
			context.lineWidth = 2;
			context.strokeRect(x - room, y - room, width - gap + 2 * room, height - gap + 2 * room);
		}
	}

	#label(context, colour) {
		context.font = "12px ui-monospace, SFMono-Regular, Menlo, Consolas, monospace";
		context.fillStyle = colour;
		context.textBaseline = "middle";
		const room = Math.floor((this.#grid.width - 34) / context.measureText("m").width);
		this.names.slice(0, this.letters.length).map(displayName).forEach((name, i) => {
			const [x, y, , height] = this.box(i);
			const note = notes[this.letters[i]];
			const full = note ? `${name} · ${note}` : name;
			const text = full.length > room ? `${full.slice(0, room - 1)}…` : full;
			context.fillText(text, x + 25, y + height / 2 - 1.5);
		});
	}

	/** Lets only the cells be seen that were found. They are beside each other, for all are in the order of their ids. */
	#veil(context, colour) {
		const [from, count] = this.found;
		const { columns, width, height } = this.#grid;
		context.globalAlpha = 0.82;
		context.fillStyle = colour;
		for (const [start, end] of [[0, from], [from + count, this.letters.length]]) {
			for (let i = start; i < end;) {
				const column = i % columns;
				const rows = column === 0 ? Math.floor((end - i) / columns) : 0;
				const cells = rows > 0 ? rows * columns : Math.min(end - i, columns - column);
				context.fillRect(column * width - 1, Math.floor(i / columns) * height - 1,
						(rows > 0 ? columns : cells) * width, Math.max(1, rows) * height);
				i += cells;
			}
		}
		context.globalAlpha = 1;
	}

}
