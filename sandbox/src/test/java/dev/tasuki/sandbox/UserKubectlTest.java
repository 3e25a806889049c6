package dev.tasuki.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UserKubectlTest {
  private static final Path KUBECONFIG = Path.of("/srv/up/kubeconfig");

  @TempDir Path folder;

  private Path program(String place) throws IOException {
    Path file = Files.createDirectories(folder.resolve(place)).resolve("kubectl");
    Files.writeString(file, "");
    assertThat(file.toFile().setExecutable(true)).isTrue();
    return file;
  }

  @Test
  void oneThatTheShellFindsIsCalledByItsName() throws IOException {
    Path ours = program("ours");
    Path other = program("other");
    UserKubectl kubectl = new UserKubectl(ours, KUBECONFIG);
    assertThat(kubectl.command(ours.getParent() + File.pathSeparator + other.getParent()))
        .isEqualTo("kubectl --kubeconfig /srv/up/kubeconfig");
    assertThat(kubectl.command(other.getParent() + File.pathSeparator + ours.getParent()))
        .isEqualTo(ours + " --kubeconfig /srv/up/kubeconfig");
  }

  @Test
  void aPathWithSpacesIsOneWordForTheShell() {
    assertThat(
            new UserKubectl(Path.of("/opt/kubectl"), Path.of("/srv/Hanako's files/kubeconfig"))
                .command(""))
        .isEqualTo("/opt/kubectl --kubeconfig '/srv/Hanako'\\''s files/kubeconfig'");
  }
}
