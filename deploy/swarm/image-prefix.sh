# The names of the images, for their build and for the swarm. Sourced, not run.
# shellcheck shell=bash

# A swarm pulls at each start of a task, and prefers a registry's image to the host's. No registry can be in the domain .invalid (RFC 2606).
# "landfall", the default up to 1.3, is a name on Docker Hub; copies of .env.example may still set it.
image_prefix() {
  case "${LANDFALL_IMAGES:-}" in
    '' | landfall) echo landfall.invalid ;;
    *) echo "$LANDFALL_IMAGES" ;;
  esac
}
