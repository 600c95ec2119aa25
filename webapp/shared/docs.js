// The documentation: the key / leads to the search field, as on the Files page.

const field = document.querySelector('input[type=search]');

document.addEventListener('keydown', (event) => {
  if (event.key === '/' && event.target !== field && !event.ctrlKey && !event.metaKey && !event.altKey) {
    event.preventDefault();
    field.focus();
    field.select();
  }
});
