package dev.tasuki.runbook.draft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.runbook.check.RunbookChecker;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Undo;
import dev.tasuki.runbook.draft.pasted.PastedCommands;
import dev.tasuki.runbook.draft.pasted.RefusedLineException;
import dev.tasuki.runbook.draft.pasted.ScriptPlaces;
import dev.tasuki.runbook.expression.TemplateText;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.yaml.SourceText;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PastedCommandsTest {
  private static final Target TARGET =
      new Target("prod-a", "cluster", "prod", "eu-west-1", "production", "@sre");
  private static final Set<String> RUNNERS = Set.of("hosts", "tools");
  private static final ScriptPlaces NONE =
      new ScriptPlaces(Optional.empty(), Optional.empty(), RUNNERS);
  private static final ScriptPlaces HOSTS =
      new ScriptPlaces(Optional.of("hosts"), Optional.of("app-2"), RUNNERS);

  /** The steps, as the checker has accepted them inside one gate. */
  private static List<Step.Action> steps(String text, ScriptPlaces places) {
    String yaml = PastedCommands.read(text, TARGET, places, Locale.ENGLISH).yaml();
    String runbook = "runbook: once\ntarget: cluster\nsteps:\n  - id: all\n    gate: Run?\n";
    RunbookChecker.Outcome checked =
        RunbookChecker.check(
            new SourceText("once.yaml", runbook + yaml.indent(4)), StandardCatalogue.get());
    assertThat(checked.problems()).as(yaml).isEmpty();
    return Outline.of(checked.runbook().orElseThrow().definition()).placedSteps().stream()
        .filter(placed -> !placed.unwinding())
        .map(PlacedStep::step)
        .filter(Step.Action.class::isInstance)
        .map(Step.Action.class::cast)
        .toList();
  }

  @Test
  void eachCommandIsAStep() {
    List<Step.Action> steps =
        steps(
            """
            # More of everything
            kubectl --context prod-a -n shop scale deployment/api \\
              --replicas=6
            aws autoscaling set-desired-capacity --auto-scaling-group-name web --desired-capacity 4

            kubectl -n shop get pods
            kubectl drain node-1 --ignore-daemonsets
            on app-1: systemctl restart "${UNIT}"
            on tools: ./fix.sh
            aws sqs purge-queue --queue-url https://sqs.eu-west-1.amazonaws.com/123456789012/jobs
            """,
            HOSTS);

    assertThat(steps)
        .extracting(Step.Action::action)
        .containsExactly(
            "kubernetes.scale",
            "aws.call",
            "kubernetes.list",
            "kubernetes.cordon",
            "kubernetes.drain-node",
            "script.run",
            "script.run",
            "aws.call",
            "aws.call");
    assertThat(steps.get(5).with()).containsEntry("runner", "hosts").containsEntry("host", "app-1");
    assertThat(steps.get(6).with()).containsEntry("runner", "tools").doesNotContainKey("host");
  }

  @Test
  void aChangeIsTakenBackToWhatItHasReplaced() {
    Step.Action scale = steps("kubectl -n shop scale deploy/api --replicas=6", NONE).getFirst();

    Undo.BySteps undo = (Undo.BySteps) scale.undo().orElseThrow();
    assertThat(((Step.Action) undo.steps().getFirst()).with())
        .containsEntry("replicas", "${steps.scale.previous.value()}")
        .containsEntry("from", 6L);
  }

  @Test
  void nothingInACommandIsATemplate() {
    Step.Action script = steps("echo '${1 + 1}' \"${HOME}\"", HOSTS).getFirst();

    assertThat(TemplateText.parse(script.head().title().orElseThrow().text()).literal())
        .contains("echo '${1 + 1}' \"${HOME}\"");
  }

  @Test
  void aScriptGetsBashOnlyIfItNeedsIt() {
    assertThat(steps("rm /srv/a.{1,2}\nawk '{print $1,$2}' a", HOSTS))
        .extracting(step -> step.with().getOrDefault("interpreter", "sh"))
        .containsExactly("bash -e -o pipefail", "sh");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '¦',
      quoteCharacter = '~',
      textBlock =
          """
          kubectl -n a set image deploy proxy debug=b⏎kubectl -n a delete --now pod debug ¦ 2
          uptime⏎df -h                                               ¦ 2
          uptime⏎cd /srv⏎ls⏎kubectl -n shop get pods                 ¦ 2
          export A=1⏎env                                             ¦ 1
          A=$(date +%s)⏎echo "$A"                                    ¦ 1
          A=1 env⏎env                                                ¦ 2
          (cd /srv; ls)⏎ls                                           ¦ 2
          echo 'cd /srv'⏎ls 2>&1⏎ls                                  ¦ 3
          grep -c a b⏎echo $?                                        ¦ 1
          date > now⏎cat now                                         ¦ 1
          f() {⏎date⏎}⏎f                                             ¦ 1
          if true; then⏎date⏎fi⏎date                                 ¦ 2
          cat <<EOF⏎on tools: a⏎⏎# b⏎EOF⏎date                        ¦ 2
          date |⏎cat⏎date                                            ¦ 2
          kubectl config use-context b⏎kubectl -n shop get pods      ¦ 1
          on app-1: cd /srv⏎on app-1: ls⏎kubectl -n shop get pods    ¦ 2
          """)
  void linesThatShareTheStateOfTheShellStayOneScript(String text, int expected) {
    assertThat(steps(text.replace('⏎', '\n'), HOSTS)).hasSize(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '¦',
      quoteCharacter = '~',
      textBlock =
          """
          kubectl scale deploy/api --replicas=2                  ¦ names no namespace
          kubectl --context prod-b cordon node-1                 ¦ --context may mean another place
          aws --profile other sqs list-queues                    ¦ --profile may mean another place
          kubectl cordon node-1⏎uptime                           ¦ Line 2 (uptime): It can only run as a script
          kubectl cordon node-1 --dry-run=server                 ¦ "--dry-run=server" is not understood
          on app-1: uptime                                       ¦ write "on RUNNER/app-1:"
          on tools: echo 'a                                      ¦ does not end
          on tools: cd /srv⏎on hosts/a: ls⏎on tools: ls          ¦ Line 3
          on tools: ls⏎# mysql --password=hunter2hunter2         ¦ Line 2 seems to hold a secret
          kubectl drain node-1                                   ¦ --ignore-daemonsets is missing
          kubectl -n shop delete pod a --force --grace-period=0  ¦ "--force" is not understood
          kubectl -n shop get pods --sort-by=.status.startTime   ¦ "--sort-by" is not understood
          kubectl -n shop get deploy api -o yaml                 ¦ "-o yaml" is not understood
          kubectl -n shop logs api --timestamps                  ¦ "--timestamps" is not understood
          kubectl -n shop annotate pod a b=c                     ¦ --overwrite is missing
          aws sqs list-queues --query QueueUrls                  ¦ "--query" is not understood
          aws sqs list-queues --queue-name-prefix job*           ¦ it needs a shell
          on tools: sudo -i⏎on tools: reboot                     ¦ needs a terminal
          on tools: cd /srv⏎on tools: tail -f log                ¦ Line 2 (on tools: tail -f log): It runs until
          kubectl -n shop get secret db -o yaml                  ¦ It prints a secret
          kubectl -n a create secret generic a --from-literal=b=hunter2      ¦ Line 1 seems to hold a secret
          aws ssm put-parameter --name a --value hunter2 --type SecureString ¦ Line 1 seems to hold a secret
          on tools: ls \u202e                                    ¦ U+202E
          ~# nothing~                                            ¦ Give 1 to 50 commands
          """)
  void whatIsNotCertainIsRefusedWithItsReason(String text, String reason) {
    assertThatThrownBy(() -> steps(text.replace('⏎', '\n'), NONE))
        .isInstanceOf(RefusedLineException.class)
        .hasMessageContaining(reason)
        .hasMessageNotContaining("hunter2");
  }
}
