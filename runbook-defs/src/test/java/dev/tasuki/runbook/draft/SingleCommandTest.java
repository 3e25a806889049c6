package dev.tasuki.runbook.draft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runbook.draft.command.SingleCommand;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SingleCommandTest {
  private static Optional<List<DraftStep>> steps(String line) {
    Draft draft = new Draft(Locale.ENGLISH, "@sre", Draft.LOCAL_RUNNER, new CheckerObjections());
    return SingleCommand.steps(draft, new DraftOrigin(1, "line 1", "", line, line));
  }

  @Test
  void aLineOfKubectlBecomesAnActionWithoutADocument() {
    assertThat(steps("kubectl -n 'shop' get deploy/\"api\" # why").orElseThrow())
        .singleElement()
        .extracting(DraftStep::call)
        .isEqualTo(
            List.of(
                "kubernetes.get",
                Map.of("kind", "Deployment", "namespace", "shop", "name", "api")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kubectl -n shop get deploy api-{a,b}",
        "kubectl -n shop get deploy 'api",
        "kubectl -n shop get deploy (api)",
        "kubectl -n shop get deploy api | head"
      })
  void aLineThatOnlyAShellUnderstandsIsNoAction(String line) {
    assertThat(steps(line)).isEmpty();
  }
}
