package dev.tasuki.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Old errors, the noise of a start and a harmless rollout elsewhere change the answer for no
 * recording. {@code -Dtasuki.noise.rounds=N} tries more seeds.
 */
class NoiseChangesNoAnswerTest {
  private static final int ROUNDS = Integer.getInteger("tasuki.noise.rounds", 2);

  static Stream<Named<Path>> recordings() throws IOException {
    return Recordings.files().stream().map(file -> Named.of(file.getFileName().toString(), file));
  }

  @ParameterizedTest
  @MethodSource("recordings")
  void theCausesTheirFixesAndTheHarmStayTheSame(Path file) {
    Snapshot recorded = Recordings.read(file);
    for (int round = 0; round < ROUNDS; round++) {
      long seed = file.getFileName().toString().hashCode() + 7_919L * round;
      Noise noise = new Noise(recorded, seed, round % 2 == 1);
      Diagnose.Output noisy = Diagnoser.of(noise.noisy());

      assertThat(answer(noisy))
          .as("seed %d: %s", seed, noisy.finding().english())
          .isEqualTo(answer(Diagnoser.of(noise.quiet())));
    }
  }

  private static List<Object> answer(Diagnose.Output found) {
    return List.of(
        found.harmed(),
        found.causes().stream()
            .map(one ->
                List.of(
                    one.kind(),
                    one.object(),
                    one.error(),
                    one.fix().action(),
                    one.fix().toRevision(),
                    one.confirmed()))
            .toList());
  }
}
