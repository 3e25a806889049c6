package dev.tasuki.cli.plugin;

import dev.tasuki.cli.ChildJvm;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.CommandGroup;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.TerminalCommand;
import dev.tasuki.configuration.installation.Installation;
import dev.tasuki.configuration.installation.Release;
import dev.tasuki.processes.ProgramOutput;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "sdk",
    description = "Installs the Java SDK for your own actions.",
    subcommands = SdkCommand.Install.class)
public final class SdkCommand extends CommandGroup {
  /** Leaves the work to Maven, which alone knows all the ways to configure its repository. */
  @Command(
      name = "install",
      description = "Installs the SDK with its sources and Javadoc in your local Maven repository.")
  public static final class Install extends TerminalCommand {
    private static final String GOAL =
        "org.apache.maven.plugins:maven-install-plugin:3.1.4:install-file";

    @Option(
        names = "--repository",
        paramLabel = "FOLDER",
        description = "The local repository. Default: the one that Maven is configured to use.")
    Optional<Path> repository = Optional.empty();

    @Override
    public ExitCode execute() {
      Installation installation = new ChildJvm(terminal(), language()).installation();
      Path jar = installation.sdkFile(".jar");
      List<String> command = new ArrayList<>(List.of("mvn", "-B", "-q", "--non-recursive", GOAL));
      command.add("-Dfile=" + jar);
      command.add("-DpomFile=" + installation.sdkFile(".pom"));
      command.add("-Dsources=" + installation.sdkFile("-sources.jar"));
      command.add("-Djavadoc=" + installation.sdkFile("-javadoc.jar"));
      repository.ifPresent(folder -> command.add("-Dmaven.repo.local=" + folder.toAbsolutePath()));

      ProgramOutput maven;
      try {
        maven = ProgramOutput.of(command);
      } catch (UncheckedIOException e) {
        throw new CliException(ExitCode.CANNOT_REACH, text("cli.sdk.no-maven", jar), e);
      }
      if (maven.code() != 0) {
        terminal().complain(maven.text().strip());
        throw new CliException(ExitCode.NO, text("cli.sdk.failed"));
      }
      terminal().print(text("cli.sdk.installed", Release.VERSION) + "\n");
      return ExitCode.DONE;
    }
  }
}
