package dev.tasuki.workflows.memory;

import dev.tasuki.protocol.notice.Notice;
import java.time.Duration;
import java.util.Optional;

/**
 * One thing to remember.
 *
 * @param quiet it is forgotten when nothing was heard of it for so long
 * @param tell what users are told first; absent where they need not be told
 */
public record Remembered(Duration quiet, Optional<Notice> tell) {}
