import { TEXT } from '../../../../learning/report/views/shared-texts.ts';
import { html } from '../../viewer/elements.ts';
import { loadCluster } from '../scenes/load-cluster.ts';

/** A scene starts to load when it is this close to the window. */
const LOAD_MARGIN = '600px';

let engineScript: Promise<string> | undefined;

/** Shows a scene in place of its element's still content, which stays if the scene can't be loaded. */
async function loadScene(element: HTMLElement): Promise<void> {
  const stage = html('div', { class: 'scene-stage' }, html('p', { class: 'scene-loading' }, TEXT.startingCluster));
  element.append(stage);
  try {
    const [{ showScene }, script] = await Promise.all([
      import('../scenes/show-scene.tsx'),
      (engineScript ??= loadCluster()),
    ]);
    await showScene(stage, element.dataset['scene'] ?? '', script);
  } catch {
    stage.remove();
    element.removeAttribute('data-scene');
  }
}

const observer = new IntersectionObserver(
  (entries) => {
    for (const { target } of entries.filter(({ isIntersecting }) => isIntersecting)) {
      observer.unobserve(target);
      void loadScene(target as HTMLElement);
    }
  },
  { rootMargin: LOAD_MARGIN },
);
for (const element of document.querySelectorAll('[data-scene]')) observer.observe(element);
