@NullMarked
package dev.tasuki.protocol.doctor;

import org.jspecify.annotations.NullMarked;
