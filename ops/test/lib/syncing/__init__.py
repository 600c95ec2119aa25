"""The parts of check-sync: a sync client, the drive as other programs see it, and a proxy that interrupts."""
