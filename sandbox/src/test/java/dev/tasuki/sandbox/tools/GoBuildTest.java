package dev.tasuki.sandbox.tools;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GoBuildTest {
  private static final Path HOME =
      Path.of(System.getProperty("tasuki.home", "..")).toAbsolutePath().normalize();

  @TempDir Path folder;

  private final List<String> lines = Collections.synchronizedList(new ArrayList<>());
  private Path bin;

  @BeforeEach
  void makeFolders() throws IOException {
    bin = Files.createDirectories(folder.resolve("bin"));
    // Found before those that the machine itself may have.
    script(bin.resolve("apt-get"), "exit 100");
    script(bin.resolve("micromamba"), "echo nothing provides it; exit 1");
  }

  /** Programs are looked for in the test's own folder; what scripts need comes after it. */
  private ToolsCache cache(String kubebuilderAssets) {
    return new ToolsCache(
        HOME,
        Map.of(
            "XDG_CACHE_HOME",
            folder.resolve("cache").toString(),
            "KUBEBUILDER_ASSETS",
            kubebuilderAssets,
            "PATH",
            bin + ":/usr/bin:/bin"),
        lines::add,
        Locale.ENGLISH);
  }

  private static void script(Path file, String content) throws IOException {
    Files.writeString(file, "#!/bin/sh\n" + content);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  /** Says that it is Go, and notes each build instead of doing it. */
  private void pretendGo(String buildEnd) throws IOException {
    script(
        bin.resolve("go"),
        """
        case $1 in
        version) echo "go version go1.27.5 linux/amd64" ;;
        list) echo v1.35.4 ;;
        build) echo "$*" >>"%s"; %s ;;
        esac
        """
            .formatted(folder.resolve("builds"), buildEnd));
  }

  private List<String> builds() throws IOException {
    Path file = folder.resolve("builds");
    return Files.exists(file) ? Files.readAllLines(file) : List.of();
  }

  @Test
  void programsOfAFittingVersionAreUsedWhereTheyAre() throws IOException {
    Path assets = Files.createDirectories(folder.resolve("assets"));
    script(assets.resolve("kube-apiserver"), "echo Kubernetes v1.35.9");
    script(assets.resolve("etcd"), "echo etcd Version: 3.6.1");
    for (String program : List.of("kube-controller-manager", "kube-scheduler")) {
      script(bin.resolve(program), "echo Kubernetes v1.35.0");
    }
    script(bin.resolve("kubectl"), "echo Client Version: v1.35.4");
    script(bin.resolve("kwok"), "echo kwok version v0.8.2 go1.26.8");

    KubernetesPrograms programs = cache(assets.toString()).fetchKubernetes();

    assertThat(programs.apiServer()).isEqualTo(assets.resolve("kube-apiserver"));
    assertThat(programs.etcd()).isEqualTo(assets.resolve("etcd"));
    assertThat(programs.scheduler()).isEqualTo(bin.resolve("kube-scheduler"));
    assertThat(programs.kwok()).isEqualTo(bin.resolve("kwok"));
    assertThat(builds()).isEmpty();
  }

  @Test
  void aProgramOfAnotherVersionIsNotUsedAndSaidSo() throws IOException {
    pretendGo("true");
    script(bin.resolve("etcd"), "echo etcd Version: 3.4.30");

    KubernetesPrograms programs = cache("").fetchKubernetes();

    assertThat(programs.etcd().toString()).contains("/cache/tasuki/tools/kubernetes-");
    assertThat(lines)
        .contains(bin.resolve("etcd") + " is not used: its version is \"3.4.30\", needed is 3.6");
  }

  @Test
  void twoAtOnceBuildOnlyOnceAndALaterOneNothing() throws IOException {
    pretendGo("true");

    CompletableFuture<KubernetesPrograms> one =
        CompletableFuture.supplyAsync(() -> cache("").fetchKubernetes());
    CompletableFuture<KubernetesPrograms> two =
        CompletableFuture.supplyAsync(() -> cache("").fetchKubernetes());

    assertThat(one.join()).isEqualTo(two.join());
    assertThat(cache("").fetchKubernetes()).isEqualTo(one.join());
    assertThat(builds())
        .hasSize(3)
        .anySatisfy(build ->
            assertThat(build).contains("gitVersion=v1.35.4", "gitMinor=35", "cmd/kube-apiserver"));
  }

  @Test
  void condaGivesWhatWouldTakeGoLongest() throws IOException {
    pretendGo("true");
    script(
        bin.resolve("micromamba"),
        """
        while [ "$1" != --prefix ]; do shift; done
        mkdir -p "$2/bin"
        for program in kube-apiserver kube-controller-manager kube-scheduler kubectl; do
          echo from conda-forge >"$2/bin/$program"
        done
        """);

    KubernetesPrograms programs = cache("").fetchKubernetes();

    assertThat(programs.apiServer()).hasContent("from conda-forge");
    assertThat(programs.apiServer().getParent()).isDirectoryNotContaining("glob:**conda*");
    assertThat(builds())
        .hasSize(2)
        .noneSatisfy(build -> assertThat(build).contains("kube-apiserver"));
  }

  @Test
  void debianGivesEtcd() throws IOException {
    pretendGo("true");
    pretendDebian("echo etcd Version: 3.5.16");

    Path etcd = cache("").fetchKubernetes().etcd();

    assertThat(etcd).content().contains("3.5.16");
    assertThat(etcd.getParent()).isDirectoryNotContaining("glob:**/apt.*");
    assertThat(builds()).hasSize(2).noneMatch(build -> build.contains("go.etcd.io"));
  }

  @Test
  void etcdIsBuiltIfThatOfDebianDoesNotRunHere() throws IOException {
    pretendGo("true");
    pretendDebian("echo GLIBC_2.34 not found; exit 1");

    cache("").fetchKubernetes();

    assertThat(builds()).anyMatch(build -> build.contains("go.etcd.io"));
  }

  private void pretendDebian(String etcd) throws IOException {
    Path packaged = folder.resolve("etcd");
    script(packaged, etcd);
    script(bin.resolve("apt-get"), "echo file:/mirror");
    script(bin.resolve("dpkg"), "mkdir -p usr/bin; cp '%s' usr/bin".formatted(packaged));
  }

  @Test
  void whatMavenBuildsAheadIsNamedAsTheCacheNamesIt() throws Exception {
    pretendGo("true");
    ProcessBuilder ahead =
        new ProcessBuilder(HOME.resolve("tools/programs/kubernetes/ahead").toString(), "--folder");
    ahead.environment().put("XDG_CACHE_HOME", folder.resolve("cache").toString());

    String named = new String(ahead.start().getInputStream().readAllBytes(), UTF_8);

    assertThat(cache("").fetchKubernetes().etcd().getParent()).isEqualTo(Path.of(named.strip()));
  }

  @Test
  void whatTheLauncherInstallsAheadIsNamedAsTheCacheNamesIt() throws Exception {
    Map<String, String> environment = Map.of("XDG_CACHE_HOME", folder.toString());
    ProcessBuilder ahead =
        new ProcessBuilder(HOME.resolve("tools/programs/ahead").toString(), "--folder");
    ahead.environment().putAll(environment);

    String named = new String(ahead.start().getInputStream().readAllBytes(), UTF_8);

    assertThat(
            new CacheFolder(environment, _ -> {}, Locale.ENGLISH)
                .of(
                    "python",
                    List.of(HOME.resolve("tools/programs/moto/requirements.txt")),
                    Files::createDirectory))
        .isEqualTo(Path.of(named.strip()));
  }

  @Test
  void aBuildThatFailsIsToldAndDoneAgainTheNextTime() throws IOException {
    pretendGo("echo no space left; exit 1");
    assertThatThrownBy(() -> cache("").fetchKubernetes())
        .isInstanceOfSatisfying(
            RunbookException.class,
            thrown -> assertThat(thrown.error()).isEqualTo(RunbookError.TOOL_MISSING))
        .hasMessageContaining("cannot build \"etcd\"")
        .hasMessageContaining("no space left");

    pretendGo("true");
    cache("").fetchKubernetes();

    assertThat(builds()).hasSize(4);
  }

  @Test
  void helmIsBuiltApartFromTheControlPlane() throws IOException {
    pretendGo("true");
    script(bin.resolve("helm"), "echo v3.18.4+g1a2b3c4");

    GoTool helm =
        new GoTool(
            "helm",
            Text.literal("Helm"),
            List.of("v4"),
            List.of(new GoProgram("helm", "v4", "helm.sh/helm/v4", List.of("version", "--short"))));

    assertThat(cache("").programs(helm).get("helm"))
        .asString()
        .contains("/cache/tasuki/tools/helm-");

    assertThat(lines)
        .contains(
            bin.resolve("helm")
                + " is not used: its version is \"v3.18.4+g1a2b3c4\", needed is 4.3");
    assertThat(builds()).singleElement().asString().contains("helm.sh/helm/v4/cmd/helm");
  }

  @Test
  void aGoThatIsTooOldIsNamed() throws IOException {
    script(bin.resolve("go"), "echo go version go1.18.1 linux/amd64");

    assertThatThrownBy(() -> cache("").fetchKubernetes())
        .hasMessageContaining("go1.18.1")
        .hasMessageContaining("install Go 1.27 or newer");
  }
}
