package dev.tasuki.e2e.console;

import static dev.tasuki.configuration.console.ConsoleLinks.runPath;
import static dev.tasuki.e2e.console.ConsoleSandbox.await;
import static dev.tasuki.e2e.console.ConsoleSandbox.declare;
import static dev.tasuki.e2e.console.ConsoleSandbox.execute;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.Recovery;
import dev.tasuki.e2e.browser.Chromium;
import dev.tasuki.e2e.browser.Device;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.sandbox.DemoPerson;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Every page during a busy night, on a phone and on a desktop, light and dark. */
@EnabledIfSystemProperty(
    named = "tasuki.browser",
    matches = "true",
    disabledReason = "tools/pictures takes the pictures")
final class ConsolePicturesIT {
  private static final Path PICTURES = Path.of("target/pictures/console");
  private static final String STATUS = "/console/status";

  @TempDir private Path folder;
  private final Map<String, String> pages = new LinkedHashMap<>();
  private final List<String> tooWide = new ArrayList<>();
  private String language = "en";

  @Test
  void inEnglishNoPageIsWiderThanItsScreen() throws IOException {
    take();
  }

  @Test
  void inJapaneseNoPageIsWiderThanItsScreen() throws IOException {
    language = "ja";
    take();
  }

  private void take() throws IOException {
    try (ConsoleSandbox console = ConsoleSandbox.start(folder, Locale.of(language), true);
        Chromium chromium = Chromium.start(Chromium.needed(), 1280, 800)) {
      pages.put("inbox", "/console");
      arrange(console);
      for (String name :
          List.of(
              "incidents", "alerts", "runbooks", "history", "delayed", "status", "no-such-page")) {
        pages.put(name, "/console/" + name);
      }
      pages.put("runbook", "/console/runbooks/node-replace?target=prod-a");
      Device device = new Device(chromium.page());
      device.home(language, ZoneId.systemDefault().getId());
      device.open(console.sandbox().starterUrl());
      pictures(device, "sign-in");
      console.signIn(device, DemoPerson.HANAKO);
      pages.forEach((name, address) -> {
        device.open(console.sandbox().starterUrl() + address);
        pictures(device, name);
      });
      device.click("[name='value.node']");
      device.type("ip-10-0-3-17.ap-northeast-1.compute.internal");
      device.click("[value=execute]");
      device.follow("aside form button");
      pictures(device, "plan");

      assertThat(tooWide).isEmpty();
      assertThat(device.page().errors()).allMatch(error -> error.contains("no-such-page"));
    }
  }

  private void arrange(ConsoleSandbox console) {
    Visitor hanako = console.as(DemoPerson.HANAKO);
    Visitor taro = console.as(DemoPerson.TARO);
    String past =
        declare(taro, in("Search is slow", "検索が遅くなっています"), "target", "prod-a", "severity", "SEV3");
    Recovery replaced = Recovery.ofSomeNode(console.sandbox());
    String done = console.alert(replaced, "firing", ConsoleSandbox.SUMMARY);
    replaced.approve(done);
    replaced.assertReplacedOnce(replaced.awaitEnd(done));
    close(taro, past);

    String open =
        declare(
            hanako, in("Checkout fails for some customers", "一部の決済が失敗しています"), "target", "prod-a");
    Recovery denied = Recovery.ofSomeNode(console.sandbox());
    String held = console.alert(denied, "firing", ConsoleSandbox.SUMMARY);
    console
        .sandbox()
        .aws()
        .play(
            "faults: [{ operation: 'autoscaling:TerminateInstanceInAutoScalingGroup', fault: denied, times: 1 }]");
    denied.approve(held);
    var _ = denied.await(held, "is held", view -> view.state() == RunState.HELD);
    assertThat(await(hanako, runPath(held), "TSK405").text()).doesNotContain("terminate: ", "PT5S");
    String form =
        execute(taro, "by-hand", "reason", in("The first provider times out", "プロバイダーがタイムアウトするため"));
    String proposed =
        console.propose(
            Recovery.ofSomeNode(console.sandbox()),
            in(
                "The kubelet has been silent for 20 minutes, and the disk is full.",
                "kubelet が 20 分間応答せず、ディスクが満杯です。"));
    String asking =
        console.alert(Recovery.ofSomeNode(console.sandbox()), "firing", ConsoleSandbox.SUMMARY);
    hanako.submit(hanako.get(open).form("phase").with("phase", "mitigating"));
    hanako.submit(
        hanako
            .get(open)
            .form("news")
            .with(
                "text",
                in(
                    "Two nodes are NotReady. We are replacing them.",
                    "ノード 2 台が NotReady です。交換しています。")));
    List.of(held, form, proposed, asking).forEach(run -> await(hanako, "/console", runPath(run)));
    taro.submit(
        taro.get(STATUS)
            .form("pause", "target")
            .with(
                "name", "prod", "reason", in("Migration of the billing database", "請求データベースの移行中")));
    pages.putAll(
        Map.of(
            "approval", runPath(asking),
            "proposal", runPath(proposed),
            "held", runPath(held),
            "form", runPath(form),
            "finished", runPath(done),
            "incident", open,
            "report", past + "/report"));
  }

  private void close(Visitor commander, String incident) {
    commander.submit(commander.get(incident).form("phase").with("phase", "resolved"));
    commander.submit(
        commander
            .get(incident)
            .form("todo")
            .with(
                "text", in("Alert on the disk usage of nodes", "ノードのディスク使用率のアラートを追加する"),
                "who", DemoPerson.TARO,
                "due", LocalDate.now(ZoneId.systemDefault()).plusWeeks(2).toString()));
    Map.of(
            "occurred",
                LocalDateTime.now(ZoneId.systemDefault())
                    .minusMinutes(9)
                    .truncatedTo(ChronoUnit.MINUTES)
                    .toString(),
            "cause", in("Logs filled the disk of a node.", "ログでノードのディスクが満杯になった。"),
            "scope", in("About 12% of searches timed out.", "検索の約 12% がタイムアウトした。"))
        .forEach((field, text) ->
            commander.submit(
                commander.get(incident + "/report").form("field", field).with("text", text)));
    commander.submit(commander.get(incident).form("close"));
  }

  private void pictures(Device device, String name) {
    for (int width : List.of(375, 1280)) {
      for (String scheme : List.of("dark", "light")) {
        device.dark(scheme.equals("dark"));
        String file = "%s-%s-%d-%s.png".formatted(name, language, width, scheme);
        device.picture(PICTURES.resolve(file), width, 720, 2_400);
        if (device.scrollsSideways()) {
          tooWide.add(file);
        }
      }
    }
  }

  private String in(String english, String japanese) {
    return language.equals("ja") ? japanese : english;
  }
}
