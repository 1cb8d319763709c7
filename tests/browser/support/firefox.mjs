// What Playwright cannot do with Firefox ESR through WebDriver BiDi.

/** Options of a visitor that cannot be emulated. */
export function lacking({ colorScheme, reducedMotion, hasTouch, permissions, javaScriptEnabled }) {
  const asked = {
    "a dark system": colorScheme === "dark",
    "reduced motion": reducedMotion,
    "a touch screen": hasTouch,
    "clipboard permissions": permissions,
    "a browser without scripts": javaScriptEnabled === false,
  };
  return Object.keys(asked).filter((name) => asked[name]);
}

/**
 * Runs in every page. Playwright's own `fill` assigns to `value`, which appends to a number and never leads to a `change`
 * event. This enters the text through the browser's editor, as in Chromium. For a frame, Playwright asks again inside it.
 */
function fillByEditing() {
  const insert = (text) => {
    let focused = document.activeElement;
    while (focused?.shadowRoot) focused = focused.shadowRoot.activeElement;
    if (focused?.localName === "iframe") return focused;
    document.execCommand("insertText", false, text);
  };
  Object.defineProperty(window, "__pw_bidiInsertText", { get: () => insert, set() {} });
}

/**
 * Runs in every page. Firefox 153 crashes when both Playwright, from its sandbox, and axe read this property of an element.
 * Without it, axe reads the attribute.
 */
function hideLabelElements() {
  delete Element.prototype.ariaLabelledByElements;
}

/** Makes Playwright fit Firefox. This reaches into its internals, so check it when you update Playwright. */
export async function adapt(browser) {
  const session = browser._connection.toImpl(browser)._browserSession;
  const send = session.send.bind(session);
  // Playwright always sets a colour scheme, by a command that Firefox 153 lacks. firefox.config.mjs sets the light one.
  session.send = async (command, given) => {
    const isLight = command === "emulation.setMediaFeaturesOverride" && given.features["prefers-color-scheme"] === "light";
    return isLight ? {} : send(command, given);
  };
  // Playwright ignores a download without an id, and Firefox 153 gives none.
  const transport = session.connection._transport;
  const hear = transport.onmessage;
  transport.onmessage = (message) => {
    if (message.method?.startsWith("browsingContext.download")) message.params.download ??= message.params.url;
    hear(message);
  };
  for (const script of [fillByEditing, hideLabelElements]) await send("script.addPreloadScript", { functionDeclaration: String(script) });
}
