// This is a classic script without imports, because browsers load no modules from a `file:` address.
if (location.protocol === 'file:') document.getElementById('from-disk')?.removeAttribute('hidden');
