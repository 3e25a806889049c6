package dev.tasuki.protocol.standing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.ConfigurationReader;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class RunnerBindingTest {
  private String binding(boolean approvedReads, boolean reads) {
    String yaml =
        """
        runners:
          app:
            ssh: { hosts: [app-1], known-hosts: known_hosts }
            identities:
              deploy: { user: deploy, key: env:A, approved-reads: %s }
              look: { user: look, key: env:B, reads: %s }
            runbooks: [restart]
        """
            .formatted(approvedReads, reads);
    return RunnerBinding.of(
        ConfigurationReader.read(Path.of("tasuki.yml"), yaml, new TreeMap<>(), _ -> {})
            .configuration()
            .orElseThrow()
            .runners()
            .firstEntry()
            .getValue());
  }

  @Test
  void anEditThatMovesReadsToAChangingIdentityChangesTheBinding() {
    assertThat(List.of(binding(false, true), binding(true, true), binding(true, false)))
        .doesNotHaveDuplicates();
  }
}
