package dev.tasuki.values.message;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.ResourceBundle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SentencesTest {
  private static String ja(String english) {
    return Sentences.in(english, Locale.JAPANESE);
  }

  @Test
  void whatWouldHappenIsSaidInJapanese() {
    assertThat(ja("evicts 2 pods")).isEqualTo("Pod 2 個を退避（evict）します");
    assertThat(ja("terminates instance i-0a of group web, which starts another one"))
        .isEqualTo("Auto Scaling グループ web のインスタンス i-0a を終了します。代わりのインスタンスが起動します");
    assertThat(ja("Deployment shop/web from 3 to 0 replicas: nothing of it runs any more"))
        .contains("Deployment shop/web を 3 から 0 レプリカ", "すべての Pod が停止");
  }

  @Test
  void whatAPagerShowsIsSaidInJapanese() {
    String about = ": 交換しますか？ (ノードの交換, prod-a, run r:1)";
    assertThat(ja("Nobody answers" + about)).startsWith("応答がありません: 交換しますか？").endsWith("実行 r:1)");
    assertThat(ja("Begun without an approval" + about)).startsWith("承認なしで開始しました");
    assertThat(ja("Break-glass by ken" + about)).startsWith("ken が緊急承認しました");
  }

  @Test
  void aSentenceThatOnlyLooksLikeAKnownOneStaysAsItIs() {
    String effect = "evicts 7 pods, 2 of them of shop/api";
    assertThat(ja(effect)).isEqualTo(effect);
  }

  @Test
  void aSentenceInASentenceIsTranslatedToo() {
    assertThat(ja("changes nothing: it has 3 replicas already")).isEqualTo("変更なし: すでに 3 レプリカです");
    assertThat(ja("Nobody knows whether drain n1 happened: its last attempt was lost"))
        .isEqualTo("drain n1 が実行されたか不明です: 直前の試行の結果が失われました");
  }

  @Test
  void whatPeopleWroteStaysAsItIsAlsoWithDollarsAndBackslashes() {
    assertThat(ja("skipped by aiko: $1 は \\\\server にある {0}"))
        .isEqualTo("aiko がスキップ: $1 は \\\\server にある {0}");
    assertThat(ja("決済障害")).isEqualTo("決済障害");
    assertThat(Sentences.in("evicts 2 pods", Locale.ENGLISH)).isEqualTo("evicts 2 pods");
  }

  @Test
  void whyARunIsHeldIsTranslatedBehindItsCode() {
    assertThat(ja("TSK403 cluster \"a\" has no node \"n1\""))
        .isEqualTo("TSK403 クラスター「a」にノード「n1」はありません");
    assertThat(
            ja(
                "node \"n1\" cannot be drained as asked, and nothing was evicted: shop/bare has no"
                    + " controller and would not be made again; it needs \"force: true\""))
        .isEqualTo(
            "ノード「n1」はこの指定では drain できません。何も退避していません: "
                + "shop/bare にはコントローラーがなく、再作成されません。「force: true」が必要です");
  }

  @Test
  void whatApproversReadOfUndoAndOfDifferencesIsTranslated() {
    assertThat(ja("not needed: Nothing ran in them any more."))
        .isEqualTo("不要: すでに何も動いていない Pod です。");
    assertThat(ja("scale replicas: was 3, is 5")).isEqualTo("scale replicas: 承認時は 3、現在は 5");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a; deletes b (UID 1)", "a; nothing was run", "a; makes b", "a; ls"})
  void aSemicolonInAValueStays(String value) {
    assertThat(ja("with the arguments " + value)).contains(value);
    assertThat(
            ja(
                "the run is held at \"x\": "
                    + "no node \"%s\"".formatted(value)
                    + " (no responder in the test answers it)"))
        .contains(value);
  }

  /** A more general sentence must not take the place of another, nor lose a value of it. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "sentences",
        "runs",
        "handlers",
        "awsactions",
        "requests",
        "tests",
        "catalogue",
        "released"
      })
  void everySentenceIsFoundAsItself(String file) {
    ResourceBundle english =
        ResourceBundle.getBundle("dev.tasuki.texts.message." + file, Locale.ENGLISH);
    ResourceBundle japanese =
        ResourceBundle.getBundle("dev.tasuki.texts.message." + file, Locale.JAPANESE);
    assertThat(english.keySet())
        .filteredOn(
            key -> !ja(filled(english.getString(key))).equals(filled(japanese.getString(key))))
        .isEmpty();
  }

  private static String filled(String sentence) {
    return sentence.replaceAll("\\{[+#]?([0-9])}", "90$1");
  }
}
