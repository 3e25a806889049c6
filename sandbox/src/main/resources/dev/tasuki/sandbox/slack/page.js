"use strict";
const user = document.getElementById("user");
const trouble = document.getElementById("trouble");
let seen = -1;
let modalId = "";
let turn = 0;
let channel;
// What a person does reaches the server in order: a field before the form that has it.
let queue = Promise.resolve();

async function call(path, body) {
  const answer = await fetch(path, {
    method: "POST",
    headers: { "Content-Type": "application/json", "X-Tasuki-Page": "1" },
    body: JSON.stringify({ user: user.value, ...body }),
  });
  if (!answer.ok) throw new Error(await answer.text());
  return answer.json();
}

function act(path, body) {
  queue = queue.then(() => send(path, body));
}

async function send(path, body) {
  try {
    trouble.textContent = "";
    const answer = await call(path, body);
    if (answer.status === 0) trouble.textContent = "The starter gave no answer within 3 seconds.";
  } catch (e) {
    trouble.textContent = e.message;
  }
}

// Every string of the answer that is put into the page as HTML was escaped by the server.
function draw(state) {
  const main = document.getElementById("channel");
  const atEnd = main.scrollHeight - main.scrollTop - main.clientHeight < 40;
  main.innerHTML = state.channel;
  document.getElementById("channels").replaceChildren(...Object.entries(state.channels).map(([id, name]) => {
    const button = document.createElement("button");
    button.textContent = "# " + name;
    button.className = id === state.shown ? "shown" : "";
    button.onclick = () => { channel = id; restart(); };
    return button;
  }));
  if (state.modalId !== modalId) {
    modalId = state.modalId;
    document.getElementById("modal").innerHTML = state.modal;
  }
  for (const time of document.querySelectorAll("time")) {
    time.textContent = new Date(time.dateTime).toLocaleString(document.documentElement.lang,
      { month: "short", day: "numeric", hour: "numeric", minute: "2-digit" });
  }
  for (const mark of document.querySelectorAll("mark")) {
    const known = [...user.options].find((option) => "@" + option.value === mark.textContent);
    if (known) mark.textContent = "@" + known.text;
  }
  if (atEnd) main.scrollTop = main.scrollHeight;
}

function valuesOf(field, input) {
  if (["radio", "checkbox"].includes(input.type)) return [...field.querySelectorAll(":checked")].map((box) => box.value);
  if (input.value === "") return [];
  if (field.dataset.type === "datetimepicker") return [String(Date.parse(input.value) / 1000)];
  return field.dataset.type === "multi_external_select" ? input.value.split(",") : [input.value];
}

async function suggest({ target }) {
  if (!target.list) return;
  const before = target.value.slice(0, target.value.lastIndexOf(",") + 1);
  const names = await call("/page/choices",
    { field: target.closest("fieldset").dataset.field, typed: target.value.slice(before.length) });
  target.list?.replaceChildren(...names.map((name) => new Option(before + name)));
}

async function follow(mine) {
  while (mine === turn) {
    try {
      const state = await call("/page/state", { seen, channel });
      if (mine !== turn) return;
      seen = state.version;
      draw(state);
    } catch (e) {
      trouble.textContent = "The fake Slack does not answer; trying again.";
      await new Promise((later) => setTimeout(later, 1000));
    }
  }
}

function restart() {
  seen = -1;
  turn += 1;
  follow(turn);
}

document.addEventListener("click", (event) => {
  const button = event.target.closest("button");
  if (button === null) return;
  if (button.id === "cancel") act("/page/cancel", {});
  if (button.dataset.about) act("/page/about", { message: button.dataset.about });
  if (button.dataset.action === undefined) return;
  if (button.dataset.confirm !== undefined && !confirm(button.dataset.confirm)) return;
  act("/page/click", { ...button.dataset });
});

document.addEventListener("submit", (event) => {
  event.preventDefault();
  if (event.target.id === "command") {
    const input = document.getElementById("text");
    act("/page/command", { text: input.value, channel });
    input.value = "";
  } else {
    act("/page/submit", {});
  }
});

document.addEventListener("change", ({ target }) => {
  const field = target.closest("fieldset");
  if (field) return act("/page/fill", { field: field.dataset.field, values: valuesOf(field, target) });
  if (target.id === "locale" && target.value) {
    document.documentElement.lang = target.value;
    act("/page/locale", { locale: target.value });
  }
  if (target.closest("nav")) restart();
});
document.addEventListener("focusin", suggest);
document.addEventListener("input", suggest);
restart();
