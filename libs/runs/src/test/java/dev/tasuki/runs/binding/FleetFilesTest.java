package dev.tasuki.runs.binding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class FleetFilesTest {
  private static BoundPart file(String host, String digest) {
    return new BoundPart(BoundPart.FILE, "hosts:x.sh", "prod", host, digest);
  }

  private static boolean allows(List<BoundPart> packed, BoundPart found) {
    return FleetFiles.forComparisonWith(found, packed)
        .differences(List.of(found), _ -> Optional.of(found.value()))
        .isEmpty();
  }

  @Test
  void hostsThatAgreeShareOnePartAndEachOtherKeepsItsOwn() {
    List<BoundPart> packed =
        FleetFiles.packed(
            List.of(
                file("a", "one"),
                file("b", "one"),
                file("c", "two"),
                file("down", BoundPart.UNREAD)));
    assertThat(packed).hasSize(3);
    assertThat(allows(packed, file("b", "one"))).isTrue();
    assertThat(allows(packed, file("c", "two"))).isTrue();
    assertThat(allows(packed, file("b", "two"))).isFalse();
    assertThat(allows(packed, file("c", "one"))).isFalse();
    assertThat(allows(packed, file("down", "one"))).isFalse();
    assertThat(allows(List.of(), file("a", "one"))).isFalse();
  }
}
