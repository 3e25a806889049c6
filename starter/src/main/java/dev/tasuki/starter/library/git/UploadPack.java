package dev.tasuki.starter.library.git;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.transport.PacketLineIn;
import org.eclipse.jgit.transport.PacketLineOut;

/**
 * The commands of version 2 of Git's protocol. JGit's own fetch is not used, because it cannot
 * limit the size of an object, nor ask for single files of a large repository.
 */
final class UploadPack {
  private static final int HEADER = 4;
  private static final int PACK_CHANNEL = 1;
  private static final int ERROR_CHANNEL = 3;

  private final GitHttp http;
  private final boolean filters;

  UploadPack(GitHttp http) throws IOException {
    this.http = http;
    PacketLineIn in = new PacketLineIn(new ByteArrayInputStream(http.capabilities()));
    List<String> offered = section(in);
    if (offered.size() == 1 && offered.getFirst().startsWith("#")) {
      offered = section(in);
    }
    if (!offered.contains("version 2")) {
      throw new RunbookException(RunbookError.RUNBOOKS_REFUSED, Text.of("branch.git.version"));
    }
    this.filters = offered.stream().anyMatch(line -> line.matches("fetch=(.* )?filter( .*)?"));
  }

  /** Absent if the server has no such branch. */
  Optional<ObjectId> head(String branch) throws IOException {
    String name = "refs/heads/" + branch;
    return section(new PacketLineIn(send("ls-refs", List.of("ref-prefix " + name)))).stream()
        .map(line -> line.split(" ", -1))
        .filter(words -> words.length > 1 && words[1].equals(name) && ObjectId.isId(words[0]))
        .map(words -> ObjectId.fromString(words[0]))
        .findFirst();
  }

  /** A pack of the commit without its history and, if the server can, without its files. */
  InputStream commit(ObjectId commit) throws IOException {
    return fetch(
        List.of(commit), filters ? List.of("deepen 1", "filter blob:none") : List.of("deepen 1"));
  }

  /** A pack of these files. */
  InputStream files(Collection<ObjectId> blobs) throws IOException {
    return fetch(blobs, List.of());
  }

  private InputStream fetch(Collection<ObjectId> wanted, List<String> options) throws IOException {
    List<String> arguments = new ArrayList<>();
    wanted.forEach(id -> arguments.add("want " + id.name()));
    arguments.addAll(options);
    arguments.addAll(List.of("ofs-delta", "no-progress", "done"));
    InputStream answer = send("fetch", arguments);
    PacketLineIn in = new PacketLineIn(answer);
    // The sections before the pack only say where the history was cut.
    String line;
    do {
      line = in.readString();
    } while (!line.equals("packfile"));
    return pack(new DataInputStream(answer));
  }

  /** Each packet begins with its length and a channel, of which the first carries the pack. */
  private static InputStream pack(DataInputStream in) throws IOException {
    ByteArrayOutputStream pack = new ByteArrayOutputStream();
    for (int length = length(in); length > HEADER; length = length(in)) {
      int channel = in.readByte();
      byte[] data = in.readNBytes(length - HEADER - 1);
      if (channel == PACK_CHANNEL) {
        pack.writeBytes(data);
      } else if (channel == ERROR_CHANNEL) {
        throw new IOException(new String(data, StandardCharsets.UTF_8));
      }
    }
    return new ByteArrayInputStream(pack.toByteArray());
  }

  private static int length(DataInputStream in) throws IOException {
    String digits = new String(in.readNBytes(HEADER), StandardCharsets.US_ASCII);
    if (!digits.matches("\\p{XDigit}{4}")) {
      throw new EOFException("the pack is cut short");
    }
    return HexFormat.fromHexDigits(digits);
  }

  private InputStream send(String command, List<String> arguments) throws IOException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    PacketLineOut out = new PacketLineOut(body);
    out.writeString("command=" + command + "\n");
    out.writeDelim();
    for (String argument : arguments) {
      out.writeString(argument + "\n");
    }
    out.end();
    return new ByteArrayInputStream(http.command(body.toByteArray()));
  }

  private static List<String> section(PacketLineIn in) throws IOException {
    List<String> lines = new ArrayList<>();
    for (String line : in.readStrings()) {
      lines.add(line);
    }
    return lines;
  }
}
