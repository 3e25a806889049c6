<svg class="sprite" aria-hidden="true">
  <symbol id="icon-check" viewBox="0 0 20 20"><circle cx="10" cy="10" r="8"/><path d="m6.5 10.3 2.4 2.4 4.6-5"/></symbol>
  <symbol id="icon-cross" viewBox="0 0 20 20"><circle cx="10" cy="10" r="8"/><path d="m7 7 6 6m0-6-6 6"/></symbol>
  <symbol id="icon-clock" viewBox="0 0 20 20"><circle cx="10" cy="10" r="8"/><path d="M10 5.5V10l3 2"/></symbol>
  <symbol id="icon-spin" viewBox="0 0 20 20"><circle cx="10" cy="10" r="8" opacity=".25"/><path d="M10 2a8 8 0 0 1 8 8"/></symbol>
  <symbol id="icon-circle" viewBox="0 0 20 20"><circle cx="10" cy="10" r="8" stroke-dasharray="2.6 3.7"/></symbol>
  <symbol id="icon-skip" viewBox="0 0 20 20"><circle cx="10" cy="10" r="8"/><path d="m7 13 6-6"/></symbol>
  <symbol id="icon-alert" viewBox="0 0 20 20"><path d="M10 2.5 18.3 17H1.7zM10 8v4m0 2.5v.01"/></symbol>
  <symbol id="icon-inbox" viewBox="0 0 20 20"><path d="M2 11l2.5-7h11L18 11v5H2zm0 0h4.5l1 2h5l1-2H18"/></symbol>
  <symbol id="icon-incidents" viewBox="0 0 20 20"><path d="M10 2c.5 3.5 5.5 5.5 5.5 10.5a5.5 5.5 0 0 1-11 0C4.5 10 6 8.5 7 7.5c.2 1.3.8 2 1.5 2.3C8.2 7 8.5 4 10 2z"/></symbol>
  <symbol id="icon-alerts" viewBox="0 0 20 20"><path d="M3.5 14.5h13L15 12V8A5 5 0 0 0 5 8v4zM8.3 17.3h3.4"/></symbol>
  <symbol id="icon-runbooks" viewBox="0 0 20 20"><path d="M10 5C8 3.5 5 3.5 2 4v12c3-.5 6-.5 8 1 2-1.5 5-1.5 8-1V4c-3-.5-6-.5-8 1zv12"/></symbol>
  <symbol id="icon-history" viewBox="0 0 20 20"><path d="M2.5 10a7.5 7.5 0 1 0 2.4-5.5L2.5 7m0-4v4h4M10 6v4l3 2"/></symbol>
  <symbol id="icon-status" viewBox="0 0 20 20"><path d="M1.5 10h4l2.5-6.5 4 13 2.5-6.5h4"/></symbol>
  <symbol id="icon-shield" viewBox="0 0 20 20"><path d="m10 2 6.5 2.5V10c0 4-3 6.7-6.5 8-3.5-1.3-6.5-4-6.5-8V4.5zm-2.8 8 2 2 3.6-4"/></symbol>
  <symbol id="icon-form" viewBox="0 0 20 20"><path d="M4 2.5h12v15H4zM7 7h6m-6 3h6m-6 3h3"/></symbol>
  <symbol id="icon-download" viewBox="0 0 20 20"><path d="M10 3v10m-4-4 4 4 4-4M3.5 17h13"/></symbol>
  <symbol id="icon-out" viewBox="0 0 20 20"><path d="M8 4H4v12h12v-4m-4-9h5v5m0-5-8 8"/></symbol>
  <symbol id="icon-play" viewBox="0 0 20 20"><path d="m6 3.5 10 6.5-10 6.5z"/></symbol>
  <symbol id="icon-bolt" viewBox="0 0 20 20"><path d="M11 2 4 11.5h5L8.5 18 16 8.5h-5z"/></symbol>
  <symbol id="icon-search" viewBox="0 0 20 20"><circle cx="9" cy="9" r="6"/><path d="m13.5 13.5 4 4"/></symbol>
</svg>
