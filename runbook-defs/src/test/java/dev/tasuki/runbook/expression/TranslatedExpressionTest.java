package dev.tasuki.runbook.expression;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TranslatedExpressionTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          listed(vars.x, 'none')                      | listed(vars.x,   "なし")
          vars.x == 'a' ? 'on' : 'to ' + vars.y       | vars.x == 'a' ? '有効' : '宛先 ' + vars.y
          params.x.optMap(g, 'cap ' + g).orValue('')  | params.x.optMap(g, '上限 ' + g).orValue('なし')
          vars.x.map(f, {'a': 'off'}[f]).join(', ')   | vars.x.map(f, {'a': '停止'}[f]).join('、')
          steps.x.inWords.en                          | steps.x.inWords.ja
          """)
  void wordsThatAreOnlyShownMayBeTranslated(String original, String translated) {
    assertThat(TranslatedExpression.fits(original, translated, "ja")).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          listed(vars.x, 'none')              | listed(vars.y, 'none')
          listed(vars.x, 'none')              | listed(vars.x, 1)
          listed(vars.x, 'none')              | listed(vars.x, 'none'
          vars.x == 'a' ? 'on' : 'off'        | vars.x == 'b' ? 'on' : 'off'
          vars.x.filter(f, f != 'a').join('') | vars.x.filter(f, f != 'b').join('')
          ['a'].map(f, vars.x[f]).join('')    | ['b'].map(f, vars.x[f]).join('')
          {'a': 'off'}[vars.x]                | {'b': 'off'}[vars.x]
          vars.x['a']                         | vars.x['b']
          vars.x.split('/')[1]                | vars.x.split('-')[1]
          vars.x + 1                          | vars.x + 2
          steps.x.inWords.en                  | steps.x.inWords.de
          size(steps.x.inWords.en)            | size(steps.x.inWords.ja)
          """)
  void whatDecidesOrIsReadMustStay(String original, String translated) {
    assertThat(TranslatedExpression.fits(original, translated, "ja")).isFalse();
  }
}
