import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { playableTasks } from '../../../../protocols/index.ts';
import { taskStatuses } from '../../../../learning/progress/task-status.ts';
import type { Task } from '../../../../grading/results/model.ts';
import { homeView } from '../../site/home/home-view.ts';
import { isElective, taskLabel, taskTitle } from '../../../../grading/workbook/task-names.ts';
import { articleView, type RenderedMarkdown } from '../markdown/render-markdown.ts';
import { highlightTypeScript } from '../markdown/highlight.ts';
import { SECTIONS } from './navigation.ts';
import { hasLiveClusters } from './raft-engine-asset.ts';
import { COMPARISONS, contractPage, taskPage, type Documents } from './read-documents.ts';
import type { SiteSource } from './site-source.ts';

export interface SitePage {
  readonly path: string;
  readonly title: string;
  /** The name of the template for the page's `<main>`. */
  readonly template: string;
  /** The name of the page's own script and style sheet in `web/site/pages`, if it has them. */
  readonly entry?: string;
  readonly view: object;
}

/** The titles of the pages that a script fills, by name. */
const APPS = {
  play: 'Play',
  puzzles: 'Puzzles',
  quiz: 'Quiz',
  interview: 'Interview practice',
  work: 'Your work',
  solutions: 'Solutions',
};

export async function listPages(source: SiteSource, documents: Documents): Promise<readonly SitePage[]> {
  const { pages } = documents;
  const lessons = new Set(source.tasks.map(({ id }) => taskPage(id)));
  const articles = [...pages].filter(([path]) => !lessons.has(path));
  const comparisons = articles.filter(([path]) => path.startsWith(COMPARISONS));
  const hasCluster = hasLiveClusters(source);
  const all: readonly SitePage[] = [
    {
      path: '',
      title: 'Learn Raft, Paxos and Byzantine fault tolerance',
      template: 'home',
      entry: 'home',
      view: {
        ...homeView(taskStatuses(source.tasks, {}), []),
        hasIntroduction: pages.has('introduction/'),
        hasRoute: pages.has('interview-route/'),
        hasCluster,
      },
    },
    ...articles.map(([path, article]) => ({
      ...articlePage(path, article),
      ...(hasCluster && path === 'introduction/' && { entry: 'introduction' }),
    })),
    {
      path: COMPARISONS,
      title: 'Comparisons',
      template: 'page-list',
      view: {
        lead: 'Each page compares concepts that are easy to confuse.',
        pages: comparisons.map(([path, { title }]) => ({ path, title })),
      },
    },
    ...(await Promise.all(source.tasks.map((task) => taskPages(source, task, documents)))).flat(),
    ...Object.entries(APPS).map(([name, title]) => ({
      path: `${name}/`,
      title,
      template: 'app',
      entry: name,
      view: {},
    })),
  ];
  return [...all, ...sectionPages(all)];
}

/** Returns a page for each section of the header, which lists those of its pages that the site has. */
function sectionPages(existing: readonly SitePage[]): readonly SitePage[] {
  return SECTIONS.map(({ path, title, pages }) => ({
    path,
    title,
    template: 'page-list',
    view: { pages: pages.filter((page) => existing.some((other) => other.path === page.path)) },
  }));
}

function articlePage(path: string, article: RenderedMarkdown): SitePage {
  const view = articleView(article, path.slice(0, path.indexOf('/')));
  return { path, title: article.title, template: 'article', view };
}

/** Returns a task's page, and its contract's page if it has a contract. */
async function taskPages(
  { tasks, hasSolutions }: SiteSource,
  task: Task,
  { pages }: Documents,
): Promise<readonly SitePage[]> {
  const lesson = pages.get(taskPage(task.id));
  const contract = await readFile(join(task.folder, 'contract.ts'), 'utf8').catch(() => null);
  const peers = tasks.filter(({ id }) => isElective(id) === isElective(task.id));
  const neighbour = (offset: number): object | null => {
    const other = peers[peers.indexOf(task) + offset];
    return other ? { path: taskPage(other.id), title: taskTitle(other) } : null;
  };
  const steps = lesson?.headings.filter(({ level, text }) => level === 3 && text.startsWith('Step ')) ?? [];
  const page: SitePage = {
    path: taskPage(task.id),
    title: taskTitle(task),
    template: 'task',
    entry: 'task',
    view: {
      id: task.id,
      headerTitle: `${taskLabel(task)} · ${task.manifest.title}`,
      heading: task.manifest.title,
      label: isElective(task.id) ? taskLabel(task) : `${taskLabel(task)} · ${task.manifest.subtrack}`,
      html: lesson?.html ?? '',
      steps: steps.map((heading, i) => ({ ...heading, number: i + 1 })),
      hasContract: contract !== null,
      hasSolutions,
      isPlayable: playableTasks().includes(task.id),
      previous: neighbour(-1),
      next: neighbour(1),
    },
  };
  if (contract === null) return [page];
  const view = { lesson: taskTitle(task), html: highlightTypeScript(contract) };
  return [page, { path: contractPage(task.id), title: `Contract: ${task.manifest.title}`, template: 'contract', view }];
}
