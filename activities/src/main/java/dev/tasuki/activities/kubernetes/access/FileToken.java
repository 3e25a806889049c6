package dev.tasuki.activities.kubernetes.access;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A bearer token read from a file that is rotated externally. */
final class FileToken implements BearerToken {
  private final String cluster;
  private final Path file;

  FileToken(String cluster, Path file) {
    this.cluster = cluster;
    this.file = file;
  }

  @Override
  public String getToken() {
    try {
      String token = Files.readString(file).strip();
      if (!token.isEmpty()) {
        return token;
      }
    } catch (IOException e) {
      throw unusable(Text.of("token-file.unreadable", CauseText.ofFile(e)), e);
    }
    throw unusable(Text.of("token-file.empty"), null);
  }

  private RunbookException unusable(Text what, @Nullable Throwable e) {
    Text message = Text.of("cluster.token-file", file, cluster, what);
    return e == null
        ? new RunbookException(RunbookError.TARGET_UNCONFIGURED, message)
        : new RunbookException(RunbookError.TARGET_UNCONFIGURED, message, e);
  }

  @Override
  public void prepare() {
    // Nothing is waited for.
  }

  @Override
  public void refused(String text) {
    // The file is read anew for each request anyway.
  }
}
