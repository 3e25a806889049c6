package dev.tasuki.cli.importer.rundeck;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Gives the drafted scripts to a real shell. */
class JobScriptTest {
  private static final String VALUE = "a  'b\" $(echo c)";

  @TempDir Path folder;

  private record Ended(int exitCode, String printed, List<String> outputs) {}

  /** Runs the first script of a job that has the options "x", with a value, and "empty". */
  private Ended run(String job) throws IOException, InterruptedException {
    String draft =
        RundeckJobsTest.checked("a.yaml", "name: A\noptions: [{name: x}, {name: empty}]\n" + job)
            .getFirst();
    JobFields step = new JobFields((Map<?, ?>) JobTree.items(draft).getFirst());
    while (step.has("steps")) {
      step = step.list("steps").getFirst();
    }
    Path script = Files.writeString(folder.resolve("step"), step.fields("with").text("script"));
    Path outputs = Files.writeString(folder.resolve("outputs"), "");
    String interpreter = step.fields("with").text("interpreter");
    ProcessBuilder builder =
        new ProcessBuilder(interpreter.isEmpty() ? "sh" : interpreter, script.toString());
    builder
        .environment()
        .putAll(
            Map.of(
                "RD_OPTION_X", VALUE, "RD_OPTION_EMPTY", "", "TASUKI_OUTPUT", outputs.toString()));
    Process process = builder.directory(folder.toFile()).redirectErrorStream(true).start();
    String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Ended(process.waitFor(), printed, Files.readAllLines(outputs));
  }

  @Test
  void aValueIsOneArgumentOfACommandAndAnEmptyOneIsNone() throws Exception {
    Ended ended =
        run(
            """
            sequence:
              commands:
              - exec: printf '[%s]' ${option.x} ${option.empty} '-${option.x}' =${option.empty}
            """);
    assertThat(ended.printed()).isEqualTo("[%s][-%s][=]".formatted(VALUE, VALUE));
  }

  @Test
  void aScriptGetsItsTokensAndArgumentsWithAndWithoutAWrapper() throws Exception {
    String job =
        """
        sequence:
          keepgoing: %s
          commands:
          - script: "#!/bin/sh\\r\\nprintf '[%%s]' \\"$2\\" '@option.x@' @option.empty@ # END_OF_SCRIPT\\r\\nexit 3"
            args: first ${option.x}
        """;
    String printed = "[%s][%s]".formatted(VALUE, VALUE);
    assertThat(run(job.formatted(false))).isEqualTo(new Ended(3, printed, List.of()));
    assertThat(run(job.formatted(true))).isEqualTo(new Ended(0, printed, List.of("status=3")));
  }

  @Test
  void quotedArgumentsAreOneArgumentOfTheInterpreter() throws Exception {
    Ended ended =
        run(
            """
            sequence:
              commands:
              - script: printf '[%s]' "$@"
                args: ${option.x} last
                scriptInterpreter: bash -c
                interpreterArgsQuoted: true
            """);
    assertThat(ended.printed()).isEqualTo("[%s][last]".formatted(VALUE));
  }

  @Test
  void aRetryEndsAtTheFirstSuccessOrAfterItsNumber() throws Exception {
    String job = "retry: 2\nsequence: {commands: [{exec: 'echo try; %s'}]}";
    assertThat(run(job.formatted("exit 7"))).isEqualTo(new Ended(7, "try\n".repeat(3), List.of()));
    assertThat(run(job.formatted("test -e seen || ! touch seen")))
        .isEqualTo(new Ended(0, "try\n".repeat(2), List.of()));
  }

  @Test
  void aLogFilterGivesTheLastValueOfEachKeyThatIsRead() throws Exception {
    Ended ended =
        run(
            """
            sequence:
              commands:
              - exec: printf '%s\\n' RUNDECK:DATA:myKey=1 'RUNDECK:DATA:myKey = b=c' 'used 81/100' x
                plugins:
                  LogFilter:
                  - type: key-value-data
                  - {type: key-value-data, config: {regex: 'used\\s+(\\d+)/.*', name: used}}
              - exec: echo ${data.myKey} $RD_DATA_USED ${data.absent}
            """);
    assertThat(ended.outputs()).containsExactly("data_absent=", "data_mykey=b=c", "data_used=81");
  }

  @Test
  void anHttpStepSendsItsRequestAndFailsOnAnUnexpectedStatus() throws Exception {
    List<String> received = new CopyOnWriteArrayList<>();
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          received.add(exchange.getRequestMethod() + " " + exchange.getRequestURI());
          for (String header : List.of("X-Note", "Authorization", "Content-Type")) {
            received.add(
                exchange.getRequestHeaders().getOrDefault(header, List.of("none")).getFirst());
          }
          received.add(
              new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
          exchange.sendResponseHeaders(404, 4);
          exchange.getResponseBody().write("gone".getBytes(StandardCharsets.UTF_8));
          exchange.close();
        });
    server.start();
    String job =
        """
        sequence:
          commands:
          - type: edu.ohio.ais.rundeck.HttpWorkflowStepPlugin
            configuration:
              remoteUrl: http://127.0.0.1:%s/cache?a=1&b=2
              method: PUT
              headers: 'X-Note: is ${option.x}'
              body: "@it's\\n${option.x}"
              authentication: Basic
              username: ops
              password: ${option.x}
              printResponse: true
              responseCode: '%s'
        """;
    try {
      int port = server.getAddress().getPort();
      assertThat(run(job.formatted(port, "")))
          .isEqualTo(new Ended(1, "gone\nHTTP status 404\n", List.of()));
      String login =
          Base64.getEncoder().encodeToString(("ops:" + VALUE).getBytes(StandardCharsets.UTF_8));
      assertThat(received)
          .containsExactly(
              "PUT /cache?a=1&b=2", "is " + VALUE, "Basic " + login, "none", "@it's\n" + VALUE);
      assertThat(run(job.formatted(port, "2xx, 404")).exitCode()).isZero();
    } finally {
      server.stop(0);
    }
  }

  @Test
  void aTokenInAStringOfPythonReadsTheEnvironment() {
    assertThat(ScriptTokens.inPython("a = \"x '@option.x@'\" + '@job.name@' + f'@option.x@'"))
        .isEqualTo(
            "a = (\"x '\" + __import__(\"os\").environ[\"RD_OPTION_X\"] + \"'\")"
                + " + (__import__(\"os\").environ[\"RD_JOB_NAME\"]) + f'@option.x@'");
  }
}
