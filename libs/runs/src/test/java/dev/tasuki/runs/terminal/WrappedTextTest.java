package dev.tasuki.runs.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runs.view.StartCommandLine;
import java.io.IOException;
import java.io.Writer;
import org.junit.jupiter.api.Test;

class WrappedTextTest {
  @Test
  void aLineGoesOnBelowItsColumnAndColoursTakeNoRoom() {
    assertThat(WrappedText.of("\u001b[1mNow\u001b[0m  waits for the node to be ready\n\nend", 24))
        .isEqualTo("\u001b[1mNow\u001b[0m  waits for the node\n     to be ready\n\nend");
  }

  @Test
  void japaneseTakesTwoColumnsAndNoLineBeginsWithAFullStop() {
    assertThat(WrappedText.of("ノードを交換しました。クラスターは正常です。", 20))
        .isEqualTo("ノードを交換しまし\nた。クラスターは正常\nです。");
    assertThat(WrappedText.of("ip-10-0-1-11.local1(切り戻し可能)", 20))
        .isEqualTo("ip-10-0-1-11.local1\n(切り戻し可能)");
    assertThat(WrappedText.of("ip-10-0-1-11.local [サービスの停止あり]", 20))
        .isEqualTo("ip-10-0-1-11.local\n[サービスの停止あり]");
    assertThat(WrappedText.of("[aws.calls, 影響あり]", 20)).isEqualTo("[aws.calls, 影響あ\nり]");
  }

  @Test
  void aParameterStaysOnTheLineOfItsOption() {
    assertThat(WrappedText.of("  ./tasuki start drain -p node=n1 -p wait=5m", 30))
        .isEqualTo("  ./tasuki start drain \\\n    -p node=n1 -p wait=5m");
  }

  @Test
  void aWordThatIsTooLongIsCutButAnAddressIsNot() {
    String address = "http://127.0.0.1:8233/namespaces/default";
    assertThat(WrappedText.of("x".repeat(25) + " see " + address, 20))
        .isEqualTo("x".repeat(20) + "\nxxxxx see\n" + address);
  }

  @Test
  void aCommandCanStillBePasted() {
    assertThat(WrappedText.of("  ./tasuki deny 7f3a --reason 'not  now' --yes", 30))
        .isEqualTo("  ./tasuki deny 7f3a \\\n    --reason 'not  now' \\\n    --yes");
  }

  @Test
  void aRemarkAfterACommandGetsALineOfItsOwn() {
    assertThat(WrappedText.of("Next  ./tasuki approve 7f3a   (you may not)", 30))
        .isEqualTo("Next  ./tasuki approve 7f3a\n      (you may not)");
  }

  @Test
  void aShellReadsAWrappedCommandAsTheOneLineAtEveryWidth() throws IOException {
    String reason = "it's the node's disk, ディスクが満杯です; see $HOME\\logs and `OPS-1`";
    String node = "ip-10-0-1-17.ap-northeast-1.compute.internal";
    String command = "  tasuki start " + node + " -p " + StartCommandLine.quoted(reason) + " --yes";
    StringBuilder script = new StringBuilder("tasuki() {\nIFS='|'; cat <<END\n$*\nEND\n}\n");
    for (int columns = 20; columns < 80; columns++) {
      String wrapped = WrappedText.of(command, columns);
      assertThat(wrapped.lines().mapToInt(WrappedText::width).max().orElseThrow())
          .isLessThanOrEqualTo(columns);
      script.append(wrapped).append('\n');
    }
    Process shell = new ProcessBuilder("sh").redirectErrorStream(true).start();
    try (Writer input = shell.outputWriter(UTF_8)) {
      input.append(script);
    }
    assertThat(shell.inputReader(UTF_8).lines())
        .hasSize(60)
        .containsOnly("start|" + node + "|-p|" + reason + "|--yes");
  }
}
