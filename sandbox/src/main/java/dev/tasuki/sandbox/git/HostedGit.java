package dev.tasuki.sandbox.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.sandbox.fake.Content;
import dev.tasuki.sandbox.fake.LoopbackHttp.Request;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.eclipse.jgit.errors.MissingObjectException;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.transport.PacketLineOut;
import org.eclipse.jgit.transport.ReceiveCommand;
import org.eclipse.jgit.transport.ReceivePack;
import org.eclipse.jgit.transport.RefAdvertiser;
import org.eclipse.jgit.transport.UploadPack;

/** Git's smart HTTP protocol, by which clients fetch from a project and push to it. */
final class HostedGit {
  private static final String FETCH = "git-upload-pack";
  private static final String PUSH = "git-receive-pack";

  private final HostedProject project;
  private final ForgeCall call;

  HostedGit(HostedProject project, ForgeCall call) {
    this.project = project;
    this.call = call;
  }

  Response answer() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    if (call.is("GET .*/info/refs")) {
      String service = call.query("service", "");
      ForgeCall.check(
          List.of(FETCH, PUSH).contains(service), 403, "Dumb protocol is not supported");
      advertise(service, out);
      return typed(service + "-advertisement", out);
    }
    if (call.is("POST .*/" + FETCH)) {
      fetch(out);
      return typed(FETCH + "-result", out);
    }
    ForgeCall.check(call.is("POST .*/" + PUSH), 404, "Not Found");
    receive().receive(body(call.http()), out, null);
    return typed(PUSH + "-result", out);
  }

  /** Git refuses a commit that it lacks within the protocol, and does not cut the connection. */
  private void fetch(ByteArrayOutputStream out) throws IOException {
    try (UploadPack upload = upload()) {
      upload.uploadWithExceptionPropagation(body(call.http()), out, null);
    } catch (MissingObjectException e) {
      out.reset();
      new PacketLineOut(out).writeString("ERR upload-pack: not our ref " + e.getObjectId().name());
    }
  }

  private void advertise(String service, ByteArrayOutputStream out) throws IOException {
    PacketLineOut lines = new PacketLineOut(out);
    RefAdvertiser advertiser = new RefAdvertiser.PacketLineOutRefAdvertiser(lines);
    if (service.equals(FETCH)) {
      try (UploadPack upload = upload()) {
        upload.sendAdvertisedRefs(advertiser, service);
      }
      return;
    }
    lines.writeString("# service=" + service + "\n");
    lines.end();
    receive().sendAdvertisedRefs(advertiser);
  }

  private UploadPack upload() {
    UploadPack upload = new UploadPack(project.commits().git());
    upload.setBiDirectionalPipe(false);
    upload.setRequestPolicy(UploadPack.RequestPolicy.ANY);
    upload.setExtraParameters(List.of(call.http().header("git-protocol").split(":", -1)));
    return upload;
  }

  private ReceivePack receive() {
    ReceivePack receive = new ReceivePack(project.commits().git());
    receive.setBiDirectionalPipe(false);
    receive.setCheckReceivedObjects(true);
    receive.setPreReceiveHook(
        (_, commands) -> commands.forEach(command -> judge(receive, command)));
    receive.setPostReceiveHook((_, commands) -> {
      commands.forEach(this::record);
      project.followBranches();
    });
    return receive;
  }

  private void judge(ReceivePack receive, ReceiveCommand command) {
    String reference = command.getRefName();
    if (reference.matches("refs/(pull|merge-requests)/.*")) {
      command.setResult(ReceiveCommand.Result.REJECTED_OTHER_REASON, "deny updating a hidden ref");
    } else if (project.protects(Repository.shortenRefName(reference))) {
      command.setResult(
          ReceiveCommand.Result.REJECTED_OTHER_REASON, "protected branch hook declined");
    } else if (command.getType() == ReceiveCommand.Type.CREATE) {
      RevCommit commit =
          CommitStore.unchecked(() -> project.commits().git().parseCommit(command.getNewId()));
      Optional<String> violation =
          new FakeGithubRules(project).againstBranch(Repository.shortenRefName(reference), commit);
      if (violation.isPresent()) {
        receive.sendError("GH013: Repository rule violations found for " + reference + ".");
        receive.sendMessage("- " + violation.get());
        command.setResult(
            ReceiveCommand.Result.REJECTED_OTHER_REASON,
            "push declined due to repository rule violations");
      }
    }
  }

  private void record(ReceiveCommand command) {
    String verb =
        switch (command.getType()) {
          case CREATE -> "create";
          case DELETE -> "delete";
          case UPDATE, UPDATE_NONFASTFORWARD -> "update";
        };
    call.effect(verb, "branches", project, Repository.shortenRefName(command.getRefName()));
  }

  /** Whether a push deletes a branch. */
  static boolean deletes(Request push) {
    try (InputStream commands = body(push)) {
      return new String(commands.readAllBytes(), UTF_8).matches("(?s).*? 0{40} refs/.*");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static InputStream body(Request request) throws IOException {
    InputStream raw = new ByteArrayInputStream(request.body().bytes());
    return request.header("content-encoding").equals("gzip") ? new GZIPInputStream(raw) : raw;
  }

  private static Response typed(String type, ByteArrayOutputStream out) {
    return new Response(200, "application/x-" + type, Content.of(out.toByteArray()));
  }
}
