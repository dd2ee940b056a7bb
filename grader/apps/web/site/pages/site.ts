import { keepFiguresLegible } from '../figures/keep-figures-legible.ts';
import { watchFigures } from '../figures/watch-figures.ts';
import { listenToLinks } from '../layout/listen-to-links.ts';
import { keepOffline } from '../offline/keep-offline.ts';
import { offerSearch } from '../search/offer-search.ts';

listenToLinks((target) => target.closest('.prose details')?.setAttribute('open', ''));
keepFiguresLegible();
watchFigures();

const status = document.getElementById('site-status');
if (status) keepOffline(status);

const searchButton = document.getElementById('open-search');
if (searchButton) offerSearch(searchButton);
