/** Test hosts with a real OpenSSH server. Start with {@link dev.tasuki.harness.ssh.SshHosts}. */
@NullMarked
package dev.tasuki.harness.ssh;

import org.jspecify.annotations.NullMarked;
