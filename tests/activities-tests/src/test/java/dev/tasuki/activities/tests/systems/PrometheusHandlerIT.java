package dev.tasuki.activities.tests.systems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.shipped.SystemCheckup;
import dev.tasuki.catalogue.alert.QueryPrometheus;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.Http;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.sandbox.fake.EffectLog;
import dev.tasuki.sandbox.systems.ReceivedRequest;
import dev.tasuki.sandbox.tools.NeededTool;
import dev.tasuki.sandbox.tools.PrometheusPrograms;
import dev.tasuki.sandbox.tools.ToolsCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** On a real Prometheus, whose own parser says where an expression has selectors. */
final class PrometheusHandlerIT {
  private static final String ADDRESS = "127.0.0.1:" + Ports.free();

  @TempDir static Path folder;
  @AutoClose static @Nullable ChildProcess server;
  @AutoClose private final SystemsFixture on = new SystemsFixture();

  @BeforeAll
  static void start() throws IOException, InterruptedException {
    PrometheusPrograms programs = NeededTool.fetch("Prometheus", ToolsCache::fetchPrometheus).get();
    long then = Instant.now().getEpochSecond() - 600;
    Path series =
        Files.writeString(
            folder.resolve("series"),
            IntStream.rangeClosed(0, 100)
                .mapToObj(i -> "load{pod=\"p%d\"} %d %d\n".formatted(i, i, then))
                .collect(Collectors.joining("", "", "# EOF\n")));
    String data = folder.resolve("data").toString();
    assertThat(
            new ProcessBuilder(
                    programs.promtool().toString(),
                    "tsdb",
                    "create-blocks-from",
                    "openmetrics",
                    series.toString(),
                    data)
                .start()
                .waitFor())
        .isZero();
    List<String> command =
        List.of(
            programs.prometheus().toString(),
            "--config.file=" + Files.writeString(folder.resolve("settings.yml"), "{}"),
            "--storage.tsdb.path=" + data,
            "--query.lookback-delta=1h",
            "--web.listen-address=" + ADDRESS);
    server =
        ChildProcess.start(
                new ChildProcess.Launch(
                    "prometheus", command, new TreeMap<>(), folder.resolve("log")))
            .awaitReady(Duration.ofMinutes(1), () -> Http.ok("http://" + ADDRESS + "/-/ready"));
  }

  private void useTheRealOne() {
    on.configure(on.played.url() + "/metrics", "http://" + ADDRESS);
  }

  private QueryPrometheus.Output query(String query, Map<String, String> labels) {
    return on.act(
        QueryPrometheus.CONTRACT,
        new QueryPrometheus.Input(query, labels, Optional.empty(), Optional.empty(), ""));
  }

  private QueryPrometheus.Output range(String query, Optional<Duration> step) {
    return on.act(
        QueryPrometheus.CONTRACT,
        new QueryPrometheus.Input(query, Map.of(), Optional.of(Duration.ofHours(2)), step, ""));
  }

  @Test
  void instantsAreReadAndALabelsValueIsNeverPromql() {
    useTheRealOne();
    assertThat(query("sum(load) + max(load{pod!=''})", Map.of("pod", "p7")).value()).isEqualTo(14);
    assertThat(query("load", Map.of("pod", "x\"} or vector(1) #\\\n")).found()).isFalse();
    assertThat(query("1 +" + " ".repeat(3_900) + "1", Map.of("pod", "p7")).value()).isEqualTo(2);
    assertThat(query("load{a!='" + "x".repeat(3_900) + "'}", Map.of("pod", "p7")).value())
        .isEqualTo(7);
    assertThat(query("0/0", Map.of()).found()).isFalse();
    assertThat(query("-1/0", Map.of()).value()).isEqualTo(-Double.MAX_VALUE);
    assertThatThrownBy(() -> query("load", Map.of())).hasMessageContaining("101 series");
    assertThatThrownBy(() -> query("'text'", Map.of())).hasMessageContaining("gives numbers");
    assertThatThrownBy(() -> query("sum(load{", Map.of("a", "b")))
        .hasMessageContainingAll("\"metrics\"", "parse error");
  }

  @Test
  void aRangeEndsNowAndIsBounded() {
    useTheRealOne();
    long before = Instant.now().getEpochSecond();
    QueryPrometheus.Sample time = range("time()", Optional.empty()).samples().getFirst();
    assertThat(time.points())
        .hasSize(49)
        .allMatch(point -> point.at().getEpochSecond() == (long) point.value());
    assertThat(time.value()).isEqualTo(time.max()).isGreaterThanOrEqualTo((double) before);
    assertThatThrownBy(() -> range("time()", Optional.of(Duration.ofSeconds(1))))
        .hasMessageContaining("7201 points");
  }

  /** A section sign stands where the label belongs. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "sum by (pod) (rate(a:b:c{§}[5m] offset -1h)) / ON(pod) group_left(node) b {§ x=~'}#\\''}",
        "sum(a{§}) without (le) > bool 1e-3 and {§ __name__=`b\\`} unless c{§} @ start()",
        "a{§} * ignoring(x) group_right b{§} atan2 -Inf + NaN - 0x1f * .5",
        "max_over_time(sum(offset{§} offset 5m)[1h:5m]) or sum{§} # it's {a}\n != by{§}",
        "label_replace(a{§}, \"b\", \"$1 c{\", \"d\", \"(.*)\") or topk(3, b{§}) or vector(time())",
        "count_values # why\n (\"v\", a{§}) and on() :b:{§}"
      })
  void labelsGoIntoEverySelectorAndNowhereElse(String marked) {
    on.answer(_ -> true, 200, "{'data':{'resultType':'vector','result':[]}}");
    query(marked.replace("{§}", "").replace("§", ""), Map.of("pod", "p7"));
    String sent =
        new ReceivedRequest(on.played.requests().getLast(), new EffectLog()).query("query", "");
    useTheRealOne();
    assertThat(parsed(sent)).isEqualTo(parsed(marked.replace("§", "pod='p7',")));
  }

  @Test
  void theDoctorKnowsIt() {
    useTheRealOne();
    NamedSystem system = on.apis().systems().configured().of(SystemKind.PROMETHEUS).getFirst();
    assertThat(new SystemCheckup(system, on.apis(), Locale.ENGLISH).look())
        .extracting(Diagnosis::condition)
        .containsExactly(Diagnosis.Condition.GOOD);
  }

  private String parsed(String query) {
    return on.apis()
        .systems()
        .choose("", on.attempt, SystemKind.PROMETHEUS)
        .request("GET", "/api/v1/format_query")
        .query("query", query)
        .read()
        .text("/data");
  }
}
