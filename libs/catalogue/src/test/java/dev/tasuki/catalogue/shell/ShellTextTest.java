package dev.tasuki.catalogue.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

final class ShellTextTest {
  private static ShellText read(String text) {
    return new ShellText(text, Pattern.compile("«[^»]*»"));
  }

  @Test
  void aWordLosesOnlyTheQuotesAndBackslashesThatAShellRemoves() {
    assertThat(read("a'b\\c' \"d\\n\\\"\" e\\ f\\\ng '' # h").words())
        .contains(List.of("ab\\c", "d\\n\"", "e fg", ""));
  }

  @Test
  void aStandInIsPartOfAWordWhateverItHolds() {
    assertThat(read("a «f('x) | y»b").words()).contains(List.of("a", "«f('x) | y»b"));
  }

  @Test
  void aSubstitutionInQuotesIsCodeAgain() {
    ShellText text = read("a \"b $(c 'd')\" $((e)) #f");

    assertThat(text.code()).isEqualTo("a ___$(c ___)_ ______   ");
    assertThat(text.outerCode()).isEqualTo("a ____________ ______   ");
    assertThat(text.comment()).contains("f");
    assertThat(text.words()).isEmpty();
  }

  @Test
  void aHereDocumentIsOpenUntilALineHasItsDelimiter() {
    assertThat(read("cat <<A <<'B'").openDocument()).contains("A");
    assertThat(read("cat <<A <<'B'\nit's\nA").openDocument()).contains("B");
    assertThat(read("cat <<A <<'B'\nit's\nA\n$x\nB").openDocument()).isEmpty();
    assertThat(read("echo $((1 << 2))").openDocument()).isEmpty();
  }

  /** A step's script may run in dash, and open runs rely on how it is read. */
  @Test
  void onlyATextForBashHasEscapesInDollarQuotes() {
    String text = "echo $'it\\'s'";

    assertThat(read(text).isUnclosed()).isFalse();
    assertThat(ShellReader.tokens(text)).isEmpty();
  }
}
