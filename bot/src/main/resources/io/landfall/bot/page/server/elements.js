// Finds what a template has written, with its type. If script and template disagree, the error names the selector.

/**
 * @template {Element} T
 * @param {ParentNode} root
 * @param {string} selector
 * @param {new () => T} type
 * @returns {T}
 */
export function find(root, selector, type) {
  const found = root.querySelector(selector);
  if (!(found instanceof type)) {
    throw new TypeError(`${selector} finds no ${type.name}`);
  }
  return found;
}

/** A copy of the element in a template. @param {ParentNode} root @param {string} selector */
export function copyOf(root, selector) {
  return /** @type {HTMLElement} */ (find(root, selector, HTMLTemplateElement).content.children[0].cloneNode(true));
}

/** The data attributes of an element whose template always writes them. @param {HTMLElement} element */
export const dataOf = (element) => /** @type {Record<string, string>} */ (element.dataset);

/** The fields of a form without files. @param {HTMLFormElement} form */
export const fieldsOf = (form) => new URLSearchParams([...new FormData(form)].map(([name, value]) => [name, String(value)]));
