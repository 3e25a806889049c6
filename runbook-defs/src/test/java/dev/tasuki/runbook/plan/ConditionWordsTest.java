package dev.tasuki.runbook.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.Step;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConditionWordsTest {
  private static String said(String condition, Locale language) {
    Step set =
        new Step.Set(
            Step.Head.of("set", OnFailure.HOLD),
            new TreeMap<>(Map.of("to", new Expression("steps.fn.previousVersion"))));
    return new ConditionWords(new ValueSources("own", List.of(set)), false, language)
        .of(new Expression(condition));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
"""
      size(steps.why.causes) == 0; if there are no causes; 原因がない場合
vars.to != ""; if the previous version is not empty; 直前のバージョンがある場合
params.node == ""; if the parameter node is not given; パラメーター node の指定がない場合
!(params.force || steps.x.lag > 5.0); if the parameter force is false and the lag is at most 5; パラメーター force が false であり、かつ遅延が 5 以下である場合
size(vars.pods.filter(p, p.ready)) > 0; if there are matching pods; 該当する Pod がある場合
vars.node.split("/")[0] == "a"; if the node meets the runbook's criteria; ノードがランブックの条件を満たす場合
vars.workload.startsWith("Ingress/"); if the workload is an Ingress; ワークロードが Ingress である場合
!vars.faults.exists(f, f in ["a", "b"]); if none of “a”, “b” is among the faults; 障害に「a」、「b」のいずれも含まれない場合
vars.cause.all(f, f in ["a"]); if the cause meets the runbook's criteria; 原因がランブックの条件を満たす場合
state.set != "done"; if an earlier step has not succeeded; 前のステップが成功していない場合
run.mode != "execute" || run.drill; if the run is not in execute mode or this is a drill; execute モードの実行でないか、訓練である場合
vars.repoDown; if “repo down” applies; 「リポジトリ停止」に該当する場合
!vars.frobnicated; if “frobnicated” does not apply; 「frobnicated」に該当しない場合
""")
  void aConditionIsSaidInBothLanguages(String condition, String english, String japanese) {
    assertThat(said(condition, Locale.ENGLISH)).isEqualTo(english);
    assertThat(said(condition, Locale.JAPANESE)).isEqualTo(japanese);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
      vars.fix == "a"; params.on && vars.fix in ["b", "c"]; true
      vars.bad; !vars.bad; true
      vars.of.startsWith("Pod/"); vars.of.startsWith("Job/"); true
      vars.of.startsWith("a"); vars.of.startsWith("ab"); false
      vars.fix == "a" || params.on; vars.fix == "b"; false
      vars.fix != "a"; vars.fix != "b"; false
      vars.fix in ["a", "b"]; vars.fix != "a"; false
      state.copy == "done"; state.copy == "pending"; false
      """)
  void stepsAreAlternativesOnlyIfTheirConditionsCannotBothHold(
      String one, String other, boolean exclusive) {
    assertThat(ExclusiveSteps.exclude(one, other)).isEqualTo(exclusive);
    assertThat(ExclusiveSteps.exclude(other, one)).isEqualTo(exclusive);
  }
}
