package dev.tasuki.e2e.browser;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.processes.Await;
import dev.tasuki.values.json.Json;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A page as a user has it: a screen of some size, a pointer that hits what is on top, and keys. */
public record Device(Page page) {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  public void screen(int width, int height) {
    page.call(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
  }

  public void dark(boolean dark) {
    Map<String, String> scheme =
        Map.of("name", "prefers-color-scheme", "value", dark ? "dark" : "light");
    page.call("Emulation.setEmulatedMedia", Map.of("features", List.of(scheme)));
  }

  /** What the user's system is set to. */
  public void home(String language, String zone) {
    page.call(
        "Emulation.setUserAgentOverride", Map.of("userAgent", "", "acceptLanguage", language));
    page.call("Emulation.setTimezoneOverride", Map.of("timezoneId", zone));
  }

  /** Opens an address, and waits until its page has replaced the one before. */
  public void open(String url) {
    leave(() -> page.open(url));
  }

  /** Clicks something that leads to another page, and waits for that. */
  public void follow(String selector) {
    leave(() -> click(selector));
  }

  /** Does something that leads to another page, and waits for that. */
  public void leave(Runnable gesture) {
    page.evaluate("window.left = true");
    gesture.run();
    await("loads", "!window.left && document.readyState === 'complete'");
  }

  public void click(String selector) {
    await("has " + selector, element(selector) + "?.checkVisibility()");
    JsonNode at =
        page.evaluate(
            """
            (it => {
              it.scrollIntoView({ block: 'center' });
              const box = it.getBoundingClientRect();
              return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
            })(%s)\
            """
                .formatted(element(selector)));
    for (String type : List.of("mousePressed", "mouseReleased")) {
      page.call(
          "Input.dispatchMouseEvent",
          Map.of(
              "type",
              type,
              "x",
              at.path("x"),
              "y",
              at.path("y"),
              "button",
              "left",
              "clickCount",
              1));
    }
  }

  /** Presses Tab until this has the focus. */
  public void tabTo(String selector) {
    for (int presses = 0; !holds("document.activeElement === " + element(selector)); presses++) {
      if (presses == 60) {
        throw new AssertionError("Tab does not reach " + selector);
      }
      press("Tab", 9, "");
    }
  }

  public void enter() {
    press("Enter", 13, "\r");
  }

  /** Into the field that has the focus. */
  public void type(String text) {
    page.call("Input.insertText", Map.of("text", text));
  }

  /** Waits until this element shows the text. */
  public void awaitText(String selector, String text) {
    await(
        "shows \"" + text + "\" in " + selector,
        element(selector) + "?.innerText.includes(" + Json.write(text) + ")");
  }

  public boolean holds(String expression) {
    return page.evaluate("!!(" + expression + ")").asBoolean();
  }

  public boolean scrollsSideways() {
    return holds("document.documentElement.scrollWidth > innerWidth");
  }

  /** A picture of the page down to its end, or to this many pixels. */
  public void picture(Path file, int width, int least, int most) {
    screen(width, least);
    int height = page.evaluate("document.documentElement.scrollHeight").asInt();
    screen(width, Math.clamp(height, least, most));
    page.picture(file);
  }

  private void press(String key, int code, String text) {
    for (String type : List.of("keyDown", "keyUp")) {
      page.call(
          "Input.dispatchKeyEvent",
          Map.of("type", type, "key", key, "windowsVirtualKeyCode", code, "text", text));
    }
  }

  /** Waits until this expression is true of the page. */
  public void await(String what, String expression) {
    if (!Await.until(PATIENCE, () -> holdsUnlessLoading(expression))) {
      throw new AssertionError("the page never " + what + "; it shows:\n" + page.text());
    }
  }

  /** Chromium refuses a question that is under way when the document is replaced. */
  private boolean holdsUnlessLoading(String expression) {
    try {
      return holds(expression);
    } catch (IllegalStateException e) {
      if (!String.valueOf(e.getMessage()).matches("(?s).*(navigated|context).*")) {
        throw e;
      }
      return false;
    }
  }

  private static String element(String selector) {
    return "document.querySelector(" + Json.write(selector) + ")";
  }
}
