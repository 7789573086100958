// Takes the place of the theme's worker, and answers its messages with search.js. The step "site" notices if a new theme changes them.

const SETUP = 0;
const READY = 1;
const QUERY = 2;
const RESULT = 3;
const FAILURE = 4;

/** @type {import('./search.js').Search} */
let search;

self.onmessage = async ({ data: message }) => {
  try {
    if (message.type === SETUP) {
      const { Search } = await import('./search.js');
      search = new Search(message.data.items);
      self.postMessage({ type: READY });
    } else if (message.type === QUERY) {
      self.postMessage({ type: RESULT, data: search.forDialog(message.data.input) });
    }
  } catch (error) {
    console.error(error);
    self.postMessage({ type: FAILURE });
  }
};
