package dev.tasuki.starter.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PastedTextTest {
  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '§',
      textBlock =
          """
          patch -p ‘{“spec”:{}}’ => patch -p '{"spec":{}}' => quotes
          echo “a — b” => echo "a — b" => quotes kept
          scale —replicas=6 –n shop –all => scale --replicas=6 -n shop --all => dashes
          exec api — ls => exec api -- ls => dashes
          ls\u00a0-l\u3000/ => ls -l / => spaces
          echo "it’s “so”" => echo "it’s “so”" => kept
          delete pod a—b => delete pod a—b => kept
          `ls -l` => ls -l => backticks
          ```echo `date```` => echo `date` => §§
          """)
  void typographyIsTakenOutAndTheProposerIsTold(String pasted, String meant, String doubts) {
    PastedText read = PastedText.of(pasted);

    assertThat(read).isEqualTo(new PastedText(meant, doubts(doubts)));
    assertThat(PastedText.of(read.text()).text()).isEqualTo(meant);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "echo '&amp; &lt;' <http://a.b|a.b>",
        "`which ls` -l `pwd`",
        "kill `cat pid`\n`next`",
        "echo '全角\u3000の空白'",
        "echo \\\" ${HOME} '$1'"
      })
  void whatIsTheShellsStaysAsItIs(String pasted) {
    assertThat(PastedText.of(pasted)).isEqualTo(new PastedText(pasted, List.of()));
  }

  @Test
  void anApostropheInACommentOpensNoQuoteAndAFenceMayNameItsLanguage() {
    assertThat(PastedText.of("```sh\n# don't\nls —all\n# won't\n```").text())
        .isEqualTo("# don't\nls --all\n# won't\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '§',
      textBlock =
          """
          a &amp;&amp; b 2&gt;&amp;1 &amp;lt; => a && b 2>&1 &lt; => §§
          dig <http://a.b|a.b> => dig a.b => §§
          curl <https://a.b/?x=$1&amp;y=2> => curl https://a.b/?x=$1&y=2 => §§
          ssh <mailto:me@a.b|me@a.b> => ssh me@a.b => §§
          cat &lt;http://a.b&gt; => cat <http://a.b> => §§
          curl <https://c.d|https://a.b> => curl https://c.d => link
          echo <@U01|taro> <#C01|ops> <!here> <@U02> => echo @taro #ops @here @U02 => mention
          """)
  void theMarkupOfASlashCommandIsDecodedOnce(String markup, String meant, String doubts) {
    assertThat(PastedText.ofSlackMarkup(markup)).isEqualTo(new PastedText(meant, doubts(doubts)));
  }

  private static List<Text> doubts(String names) {
    return Stream.of(names.split(" "))
        .filter(name -> !name.isEmpty())
        .map(name -> Text.of("view.pasted." + name))
        .toList();
  }
}
