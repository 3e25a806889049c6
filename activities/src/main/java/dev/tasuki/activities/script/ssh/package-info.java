/**
 * Reaches hosts over SSH, with Apache MINA SSHD. Start with {@link
 * dev.tasuki.activities.script.ssh.SshPlaces}.
 */
@NullMarked
package dev.tasuki.activities.script.ssh;

import org.jspecify.annotations.NullMarked;
