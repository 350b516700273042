// Charts that fit into a row of a table

const WIDTH = 75;
const HEIGHT = 22;

function shape(name, attributes, ...children) {
	const made = document.createElementNS("http://www.w3.org/2000/svg", name);
	Object.entries(attributes).forEach(([key, value]) => made.setAttribute(key, value));
	made.append(...children);
	return made;
}

/** Draws a bar for each interval, scaled to the largest. The label describes that largest value. */
export function bars(values, kind, label) {
	const most = Math.max(...values);
	const step = WIDTH / values.length;
	const path = values.map((value, index) => value > 0 ? `M${(index + 0.5) * step} ${HEIGHT}v${-Math.max(2, HEIGHT * value / most)}` : "");
	const title = most > 0 ? `Up to ${label(most)}` : "None";
	return shape("svg", { class: `chart ${kind}`, width: WIDTH, height: HEIGHT + 1, role: "img" }, shape("title", {}, title),
			shape("path", { class: "axis", d: `M0 ${HEIGHT + 0.5}h${WIDTH}` }), shape("path", { d: path.join("") }));
}
