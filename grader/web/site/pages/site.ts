import { keepOffline } from '../offline/keep-offline.ts';

const status = document.getElementById('site-status');
if (status) keepOffline(status);
