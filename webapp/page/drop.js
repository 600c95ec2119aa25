// Files that are dropped anywhere on the page.

/**
 * Calls `receive` with the files and the target of each drop. The body has the class is-dragged-over during a drag.
 */
export function onDrop(receive) {
  let depth = 0;
  const dragged = (by) => {
    depth += by;
    document.body.classList.toggle('is-dragged-over', depth > 0);
  };
  addEventListener('dragenter', () => dragged(1));
  addEventListener('dragleave', () => dragged(-1));
  addEventListener('dragover', (event) => event.preventDefault());
  addEventListener('drop', (event) => {
    event.preventDefault();
    dragged(-depth);
    receive([...event.dataTransfer.files], event.target);
  });
}
