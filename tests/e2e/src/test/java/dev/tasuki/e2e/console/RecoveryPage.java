package dev.tasuki.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.e2e.browser.Chromium;
import dev.tasuki.e2e.browser.Device;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import java.nio.file.Path;

/** The page of a run whose fix has worked, on a phone. */
public final class RecoveryPage {
  private RecoveryPage() {}

  /** The page draws the metric with the change marked, and the line ends lower than it stood. */
  public static void assertShowsTheRecovery(Sandbox sandbox, String run, Path picture) {
    try (Chromium chromium = Chromium.start(Chromium.needed(), 375, 667)) {
      Device phone = new Device(chromium.page());
      phone.home("en", "Asia/Tokyo");
      ConsoleSandbox.openLink(
          phone, Visitor.link(sandbox.starterUrl(), sandbox.person(DemoPerson.HANAKO)));
      phone.follow("form button");
      phone.open(sandbox.starterUrl() + ConsoleLinks.runPath(run));
      phone.picture(picture, 375, 667, 1_600);

      // In SVG, a larger y is lower.
      assertThat(
              phone.holds(
                  """
                  (chart => {
                    const mark = chart.querySelector('path.good').getBBox().x;
                    const line = [...chart.querySelector('polyline').points];
                    return line.at(-1).x > mark && line.at(-1).y > line.findLast(it => it.x <= mark).y;
                  })(document.querySelector('#finding figure svg'))\
                  """))
          .as(phone.page().text())
          .isTrue();
      assertThat(phone.scrollsSideways()).isFalse();
    }
  }
}
