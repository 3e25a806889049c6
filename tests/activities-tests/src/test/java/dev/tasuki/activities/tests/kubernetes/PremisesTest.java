package dev.tasuki.activities.tests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PremisesTest {
  @Test
  void noTwoTestsHaveOneNameThoughTheyAreCalledAlike() {
    List<String> names =
        List.of(
            Premises.newName(PodHandlersIT.class),
            Premises.newName(PodHandlersIT.class),
            Premises.newName(ArgocdHandlersIT.class));

    assertThat(names)
        .doesNotHaveDuplicates()
        .allMatch(name -> name.matches("[a-z]+-[0-9]+"), "is a namespace's name");
  }
}
