// Elements are made of parts, never of markup: ids and metadata are text of others

export function element(name, properties = {}, ...children) {
	const made = document.createElement(name);
	for (const [key, value] of Object.entries(properties)) {
		if (key.includes("-") || key === "role") {
			made.setAttribute(key, value);
		}
		else {
			made[key] = value;
		}
	}
	made.append(...children.flat().filter((child) => child !== null));
	return made;
}

export const byId = (id) => document.getElementById(id);

/** Asks the node for something; answers null if there is no such thing, or no answer. */
export async function ask(what, parameters) {
	try {
		const answer = await fetch(`${what}?${new URLSearchParams(parameters)}`);
		return answer.ok ? await answer.json() : null;
	}
	catch {
		return null;
	}
}

/** Asks the node for JSON, as text; throws an error that tells the user why there is none. */
export async function read(what, parameters, options = {}) {
	const answer = await fetch(`${what}?${new URLSearchParams(parameters)}`, options).catch(() => {
		throw new Error("This node does not answer.");
	});
	const type = answer.headers.get("Content-Type") ?? "";
	if (answer.ok && type.startsWith("application/json")) {
		return answer.text();
	}
	throw new Error(type.startsWith("text/plain") ? await answer.text() : `The application refused this (${answer.status}).`, { cause: answer.status });
}
