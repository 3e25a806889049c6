package dev.tasuki.sandbox.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.sandbox.aws.scenario.AwsScenario;
import dev.tasuki.sandbox.aws.scenario.ScenarioSimulator;
import dev.tasuki.values.yaml.SourceText;
import java.time.Instant;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AwsScenarioTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          answer: [] | answer | did you mean "answers"
          answers: [{operation: rdz:X}] | rdz | no service "rdz"
          answers: [{operation: ec2:CreateVolum}] | ec2 | did you mean "ec2:CreateVolume"
          answers: [{operation: ec2:Zap*}] | ec2 | no operation
          answers: [{operation: ec2:CreateVolume, when: {Sise: 1}}] | Sise | did you mean "Size"
          answers: [{operation: ec2:CreateVolume, answer: {Size: big}}] | big | integer
          answers: [{operation: ec2:CreateVolume, answer: {Tags: {a: b}}}] | {a: | list
          answers: [{operation: ec2:CreateVolume, answer: {Size: "${request.Sise}"}}] | $ | "Sise"
          answers: [{operation: ec2:CreateVolume, create: "v/${idd}"}] | $ | no placeholder "idd"
          answers: [{operation: ec2:CreateVolume, create: disks}] | disks | kind/name
          answers: [{operation: ec2:CreateVolume, create: a/b, delete: a/b}] | delete | exclude
          answers: [{operation: ec2:CreateVolume, set: {a: b}}] | { | no "resource"
          answers: [{operation: ec2:CreateVolume, page-size: 2}] | page | no pages
          faults: [{operation: "*", fault: slo}] | slo | did you mean "slow"
          faults: [{operation: "*", fault: slow}] | { | no "for"
          faults: [{operation: "*", fault: denied, for: 1s}] | for | no key "for"
          setup: [{operation: ec2:*}] | ec2 | name one
          """)
  void aMistakeIsShownWhereItStands(String yaml, String at, String message) {
    assertThatThrownBy(() -> read("# first line\n" + yaml, Locale.ENGLISH))
        .hasMessageContainingAll("aws.yaml:2:" + (yaml.indexOf(at) + 1) + ":", message);
  }

  @Test
  void allMistakesAreShownAtOnceAlsoInJapanese() {
    assertThatThrownBy(
            () -> read("answers: [{operation: rdz:X}, {operation: ec2:X}]", Locale.JAPANESE))
        .hasMessageContainingAll("サービス \"rdz\"", "オペレーション \"ec2:X\"");
  }

  @Test
  void statesMoveOnWithTimeAlsoWhileNobodyLooks() {
    AtomicLong seconds = new AtomicLong();
    ScenarioSimulator player = new ScenarioSimulator(() -> Instant.ofEpochSecond(seconds.get()));
    String yaml =
        """
        setup: [{operation: ec2:CreateVolume}]
        answers:
          - operation: ec2:CreateVolume
            create: volumes/one
            set: {State: creating}
            then: [{after: 30s, set: {State: available}}, {after: 1m, delete: true}]
        """;
    player.add(read(yaml, Locale.ENGLISH), "", "", call -> call.notPlayed(""));
    assertThat(
            Stream.of(29, 89, 90)
                .map(time -> {
                  seconds.set(time);
                  return player
                      .resource("volumes/one")
                      .map(one -> one.path("State").asText())
                      .orElse("gone");
                }))
        .containsExactly("creating", "available", "gone");
  }

  private static AwsScenario read(String yaml, Locale language) {
    return AwsScenario.read(new SourceText("aws.yaml", yaml), FakeAwsSetup.models(), language);
  }
}
