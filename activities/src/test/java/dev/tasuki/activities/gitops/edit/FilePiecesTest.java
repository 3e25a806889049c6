package dev.tasuki.activities.gitops.edit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FilePiecesTest {
  private static final String EARLIER = "# 本番\ntag: v1\nenv:\n- name: A\n  value: b\nreplicas: 2\n";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "tag: v2",
        "\uFEFF# 本番\r\ntag: v1\r\nreplicas: 2\r\n",
        "replicas: 3\n\nenv:\n  - name: A\n    value: b\n  - name: C\ntag: v1\n"
      })
  void allPiecesTogetherGiveTheEarlierText(String now) {
    StringBuilder text = new StringBuilder(now);
    for (Piece piece : Piece.sorted(pieces(now, EARLIER)).reversed()) {
      text.replace(
          (int) piece.splice().start(), (int) piece.splice().end(), piece.text().orElseThrow());
    }

    assertThat(text).hasToString(EARLIER);
  }

  @Test
  void theValuesOfOneLineAreTriedApart() {
    Piece line = pieces("{tag: v2, replicas: 4}\n", "{tag: v1, replicas: 2}\n").getFirst();

    assertThat(line.parts()).extracting(Piece::removed).containsExactly("v2", "4");
  }

  @Test
  void aCommentThatNamesTheValueGoesWithItButAnAddedOneMayStay() {
    assertThat(pieces("digest: b2 # v2\n", "digest: a1 # v1\n").getFirst().parts()).isEmpty();
    assertThat(pieces("tag: v2 # Pinned\n", "tag: v1\n").getFirst().parts())
        .extracting(Piece::removed)
        .containsExactly("v2", " # Pinned");
  }

  @Test
  void theInnermostPartsOfABlockAreItsValuesAndItsListItems() {
    String added = "api:\n  limits:\n    cpu: 2\n  env:\n  - name: A\n    value: b\n";

    assertThat(pieces("tag: v1\n" + added, "tag: v1\n").getFirst().innermost())
        .extracting(Piece::removed)
        .containsExactly("    cpu: 2\n", "  - name: A\n    value: b\n");
  }

  private static List<Piece> pieces(String now, String earlier) {
    return FilePieces.of("values.yaml", Optional.of(now), "source", Optional.of(earlier));
  }
}
