package dev.tasuki.starter.api;

import com.google.common.base.Throwables;
import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.protocol.api.UploadAnswer;
import dev.tasuki.runs.file.RunFile;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.starter.file.Downloads;
import dev.tasuki.starter.file.FileUploads;
import dev.tasuki.starter.file.RunFiles;
import dev.tasuki.starter.output.RunOutputs;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.starter.run.listing.RunFilter;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.FileReference;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Consumes;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.Produces;
import io.micronaut.http.annotation.QueryValue;
import io.micronaut.http.exceptions.ContentLengthExceededException;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The files of runs, over HTTP. */
@Controller("/api/v1")
@ExecuteOn(TaskExecutors.BLOCKING)
final class FileRoutes {
  private static final int PER_PAGE = 100;

  private final FileUploads uploads;
  private final Runs runs;
  private final RunOutputs outputs;

  FileRoutes(FileUploads uploads, Runs runs, RunOutputs outputs) {
    this.uploads = uploads;
    this.runs = runs;
    this.outputs = outputs;
  }

  /** Takes the body as a file, with which the caller can then start runs. */
  @Post("/files")
  @Consumes(MediaType.ALL)
  UploadAnswer upload(
      HttpRequest<?> request, @QueryValue Optional<String> name, @Body @Nullable InputStream body) {
    boolean wrapped =
        request.getContentType().filter(type -> type.getType().equals("multipart")).isPresent();
    if (wrapped || name.filter(text -> !text.isBlank()).isEmpty()) {
      throw new RunbookException(RunbookError.USAGE_WRONG, Text.of("attachment.upload-usage"));
    }
    return UploadAnswer.of(
        uploads.take(
            ApiAuthentication.personOf(request),
            name.get(),
            () -> body == null ? new byte[0] : read(name.get(), body)));
  }

  /** The server itself ends a body that is over its own limit. */
  private static byte[] read(String name, InputStream body) {
    try (body) {
      return body.readAllBytes();
    } catch (IOException | ContentLengthExceededException e) {
      throw Throwables.getRootCause(e) instanceof ContentLengthExceededException
          ? new RunbookException(RunbookError.BODY_TOO_LARGE, FileReference.tooLarge(name), e)
          : new RunbookException(RunbookError.USAGE_WRONG, Text.of("attachment.cut-off"), e);
    }
  }

  @Get("/runs/{id}/files")
  HttpResponse<List<RunFile>> list(
      HttpRequest<?> request, String id, @QueryValue Optional<Integer> page) {
    int number = page.map(RunFilter::page).orElse(1);
    RunFiles.Page found = files(request, id).page(number, PER_PAGE);
    MutableHttpResponse<List<RunFile>> answer = HttpResponse.ok(found.files());
    return found.more()
        ? answer.header(RunSummary.NEXT_PAGE, Integer.toString(number + 1))
        : answer;
  }

  @Get("/runs/{id}/files/{file}")
  @Produces(MediaType.ALL)
  HttpResponse<byte[]> download(HttpRequest<?> request, String id, String file) {
    RunFiles files = files(request, id);
    RunFile found = files.find(file);
    return Downloads.of(found.name(), MediaType.APPLICATION_OCTET_STREAM, files.content(found));
  }

  private RunFiles files(HttpRequest<?> request, String id) {
    Person person = ApiAuthentication.personOf(request);
    return outputs.files(runs.page(person, runs.find(person, id)));
  }
}
