package dev.tasuki.values.problem;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** How the sentences of problems are put together. */
class ProblemSentencesTest {
  @Test
  void whatAuthorsWroteStaysAsItIs() {
    assertThat(ja(Text.of("step.unknown", "{+0} $1 \\\\ a list")))
        .isEqualTo("ステップ「{+0} $1 \\\\ a list」はありません");
    assertThat(ja(Text.of("key.unknown", "the runbook", "x"))).startsWith("the runbook に");
  }

  @Test
  void spacesStandOnlyBetweenJapaneseAndOtherText() {
    assertThat(ja(Text.of("key.unknown", Text.of("subject.cluster", "prod-a"), "x")))
        .isEqualTo("クラスター prod-a に「x」というキーはありません");
    assertThat(ja(Text.of("key.unknown", Text.of("subject.runbook"), "x")))
        .isEqualTo("ランブックに「x」というキーはありません");
  }

  @Test
  void sentencesFollowEachOtherWithThePunctuationOfTheLanguage() {
    Text all =
        NearestName.proposal("Node")
            .then(Text.of("hint.remove-it"))
            .then(Text.of("link.file-has-errors.hint"));

    assertThat(all.english()).isEqualTo("did you mean \"Node\"?; remove it; fix that file first");
    assertThat(ja(all)).isEqualTo("「Node」の間違いではありませんか？削除してください。先にそのファイルを直してください");
    assertThat(Json.read(Json.write(all), Text.class)).isEqualTo(all);
  }

  private static String ja(Text text) {
    return text.in(Locale.JAPANESE);
  }
}
