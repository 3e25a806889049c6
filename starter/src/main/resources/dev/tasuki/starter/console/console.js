// Pages work without this script. It tells the starter the reader's time zone, and keeps a page current.
'use strict';
(() => {
  const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;
  if (zone && !document.cookie.split('; ').includes(`tasuki-zone=${zone}`)) {
    document.cookie = `tasuki-zone=${zone}; path=/console; max-age=31536000; samesite=lax`;
    const kept = document.cookie.includes(`tasuki-zone=${zone}`);
    if (kept && zone !== document.currentScript.dataset.zone && !document.querySelector('[role=alert]:not([hidden])')) {
      location.reload();
    }
  }

  document.addEventListener('keydown', (event) => {
    const open = event.key === 'Escape' && !event.isComposing && event.target.closest('details[open]');
    if (open) {
      open.open = false;
      open.querySelector('summary').focus();
    }
  });

  // The server cuts a very large upload off before it can say why.
  document.addEventListener('change', ({ target }) => {
    if (target.dataset.most) target.setCustomValidity(target.files[0]?.size > target.dataset.most ? target.dataset.tooLarge : '');
  });

  // Each rendering gives its forms new click ids, which is no change.
  const content = (region) => region.innerHTML.replace(/name="click" value="[^"]*"/g, '');
  const last = new Map([...document.querySelectorAll('[data-live]')].map((it) => [it.id, content(it)]));
  const requests = (region) => (region.dataset.shown || '').split(' ').filter(Boolean);
  const typedInto = (region) => region.querySelector('details.action[open], form:focus-within, form[data-typed]');
  document.addEventListener('input', (event) => event.target.form?.setAttribute('data-typed', ''));
  document.addEventListener('toggle', (event) => {
    if (!event.target.open) event.target.querySelector('form')?.removeAttribute('data-typed');
  }, true);

  function update(region, fresh) {
    // What is approved is what was read: one request never takes the place of another unnoticed.
    const before = requests(region);
    const now = requests(fresh);
    const gone = before.some((it) => !now.includes(it));
    const added = now.some((it) => !before.includes(it));
    if ((before.length > 0 && added) || (gone && typedInto(region))) {
      document.getElementById('outdated').hidden = false;
      return;
    }
    if (typedInto(region) || last.get(region.id) === content(fresh)) return;
    last.set(region.id, content(fresh));
    const unfolded = [...region.querySelectorAll('details[id][open]')].map((it) => it.id);
    const focusable = (within) => [...within.querySelectorAll('a, summary, button')];
    const focused = region.contains(document.activeElement) && document.activeElement;
    region.replaceWith(fresh);
    unfolded.forEach((id) => document.getElementById(id)?.setAttribute('open', ''));
    if (focused) focusable(fresh).find((it) => it.href === focused.href && (it.href || it.textContent === focused.textContent))?.focus({ preventScroll: true });
  }

  async function poll() {
    const answer = await fetch(location.href, { headers: { 'Tasuki-Live': '1' }, signal: AbortSignal.timeout(20000) });
    if (answer.status === 401 || (answer.ok && document.getElementById('problem'))) {
      location.replace(location.href.split('#')[0]);
    }
    if (!answer.ok) return false;
    const page = new DOMParser().parseFromString(await answer.text(), 'text/html');
    document.title = page.title;
    document.body.dataset.every = page.body.dataset.every;
    for (const region of document.querySelectorAll('[data-live]')) {
      const fresh = page.getElementById(region.id);
      if (fresh) update(region, fresh);
    }
    return true;
  }

  (async () => {
    while (document.body.dataset.every > 0) {
      await new Promise((resolve) => setTimeout(resolve, document.body.dataset.every * 1000));
      if (!document.hidden) {
        const current = await poll().catch(() => false);
        document.getElementById('offline').hidden = current || !!document.getElementById('problem');
      }
    }
  })();
})();
