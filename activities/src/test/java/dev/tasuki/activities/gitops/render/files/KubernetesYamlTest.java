package dev.tasuki.activities.gitops.render.files;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.gitops.render.NotRendered;
import org.junit.jupiter.api.Test;

class KubernetesYamlTest {
  @Test
  void anchorsCannotMakeASmallFileLarge() {
    StringBuilder text = new StringBuilder("a0: &a0 [x, x]\n");
    for (int i = 1; i < 30; i++) {
      text.append("a%1$d: &a%1$d [*a%2$d, *a%2$d]\n".formatted(i, i - 1));
    }
    assertRefused(text.toString());
  }

  @Test
  void anchorsCannotNestValuesWithoutLimit() {
    String open = "[".repeat(150);
    String close = "]".repeat(150);
    assertRefused("a: &a " + open + close + "\nb: " + open + "*a" + close);
  }

  @Test
  void aFileInUtf16IsReadByItsMark() {
    assertThat(KubernetesYaml.decoded("name: 襷".getBytes(UTF_16))).isEqualTo("name: 襷");
  }

  @Test
  void whatIsWrittenIsReadBackUnchanged() throws NotRendered {
    JsonNode value =
        ObjectTrees.newObject().put("on", "no \u0085\u007f\u2028 🎽\n").put("port", "80");
    JsonNode read = KubernetesYaml.document("--- " + KubernetesYaml.written(value), "a.yaml");
    assertThat((Object) read).isEqualTo(value);
  }

  private static void assertRefused(String text) {
    assertThatThrownBy(() -> KubernetesYaml.documents(text, "a.yaml"))
        .hasMessage("a.yaml is not valid YAML, or has too many values.");
  }
}
