"""Two people of an LDAP server edit files, while their mounts, groups and rights change."""

import dataclasses
import itertools
import random
import secrets

from syncing.client import Failed, digest
from syncing.drive import Api, Refused
from syncing.rounds import SETTLING_SYNCS, require_equal

FILES = 3  # of each person in each area. No two people edit the same file: the rounds test conflicts
RIGHTS = ["see", "read", "add", "change", "delete"]
RESTRICTED = "Leitung/"
NOT_YET = ""  # an episode yields this to let another one go first


@dataclasses.dataclass(eq=False)
class Area:
    """A folder whose files all have the same readers."""

    name: str
    path: str  # begins with its space
    reader: "Person"  # always has a right to it
    outer: "Area" = None  # contains it, under the name RESTRICTED


class Person(Api):
    """An account with its client, and the tree that the client should show."""

    def __init__(self, url, name, password, new_client):
        super().__init__(url)
        self.connect({"Name": name, "Password": password})
        self.client = new_client(self)
        self.shelves = set()  # own folders at the top, which hold only mounts
        self.places = {}  # the folder of each area that has no outer one
        self.mounts = []  # those of these areas that are not the person's own
        self.declined, self.forbidden = set(), set()

    def place(self, area):
        return self.place(area.outer) + RESTRICTED if area.outer else self.places[area]

    def sees(self, area):
        is_there = self.sees(area.outer) if area.outer else area in self.places
        return is_there and area not in self.declined | self.forbidden

    def mount_route(self, place):
        for mount in self.ask("GET", "drive/mounts")["Mounts"]:
            if f"{mount['Folder']}{mount['Name']}/" == f"{self.name}/{place}":
                return f"drive/mounts/{mount['Id']}"
        raise Failed(f"{self.name} has no mount at {place}")

    def move_shelf(self, shelf, to):
        """Notes where the mounts of a shelf are now: on another one, or at the top."""
        self.shelves = (self.shelves | {to}) - {shelf, ""}
        for area, place in self.places.items():
            if place.startswith(shelf):
                self.places[area] = to + place.removeprefix(shelf)


class Company:
    """An episode is a generator. It makes a change, and yields a line of the story, after which the clients sync."""

    def __init__(self, seed, admin, ldap, proxy, new_client):
        self.random = random.Random(seed)
        self.admin, self.ldap, self.proxy = admin, ldap, proxy
        self.story = []
        self.numbers = itertools.count(1)  # for new names
        self.edits = {}  # the author and the digest of the last edit, by area and name of the file
        self.homes = {}  # the area of each version
        self.changes = self.waiting_edits = self.syncs = 0
        names = [f"{name}-{secrets.token_hex(4)}" for name in ("ada", "bob")]
        for name in names:
            ldap.add_person(name)
        suffix = names[0][-8:]
        self.sales_name, self.lab_name = "Vertrieb Köln " + suffix, "研发部 " + suffix
        ldap.add_group(self.sales_name, *names)
        ldap.add_group(self.lab_name, names[0], "interns")
        ldap.add_group("interns", names[1])
        ldap.connect_drive()
        admin.ask("PUT", "admin/providers/ldap/groups", {"Name": "interns"})  # needs no folder
        self.people = self.ada, self.bob = [Person(admin.url, name, ldap.password, new_client) for name in names]
        self.create_areas()

    def create_areas(self):
        ada, bob = self.people
        groups = {row["Name"]: row["Group"] for row in self.admin.ask("GET", "admin/providers/ldap/groups")}
        self.sales, self.lab = (Area(name, groups[name] + "/", ada) for name in (self.sales_name, self.lab_name))
        self.board = Area("the board", self.sales.path + RESTRICTED, ada, self.sales)
        plan = Area("Plan", ada.name + "/Plan/", ada)
        self.areas = [self.sales, self.board, self.lab, plan]
        ada.create_folder(self.board.path)
        ada.create_folder(plan.path)
        ada.ask("POST", "drive/shares", {"Space": ada.name, "Path": "Plan/", "With": bob.name, "Rights": RIGHTS})
        self.admin.send("PUT", f"admin/accounts/{self.sales.path}members/{ada.name}?role=manager")
        ada.mounts, bob.mounts = [self.sales, self.lab], [self.sales, self.lab, plan]
        for person in self.people:
            own = Area("the files of " + person.name, person.name + "/Own/", person)
            self.areas.append(own)
            person.places = {area: area.name + "/" for area in (self.sales, self.lab, plan)} | {own: "Own/"}
            person.create_folder(own.path)
            # If a sync would leave no file as it is, nextcloudcmd 3.7 waits forever for a confirmation.
            person.write(own.path + "never changed", person.name.encode())

    def reorganise(self):
        """Runs each episode once. Their steps are mixed, and each meets unsent edits of both people."""
        episodes = [self.rename_group(), self.leave_group(), self.restrict()]
        for is_in_app in (True, False):
            episodes += [self.rename(is_in_app), self.file_away(is_in_app), self.decline(is_in_app)]
        self.settle()
        while episodes:
            for person in self.people:
                person.sign_in()
                self.edit(person)
            while episodes and not self.advance(episodes):
                pass
            self.settle()

    def advance(self, episodes):
        episode = self.random.choice(episodes)
        line = next(episode, None)
        if line:
            self.story.append(line)
            self.changes += 1
        elif line is None:
            episodes.remove(episode)
        return line

    def edit(self, person):
        for area in filter(person.sees, self.areas):
            name, data = f"{person.name[:3]} {self.random.randrange(FILES)}.txt", self.random.randbytes(20)
            self.story.append(f"    {person.name} writes {person.place(area)}{name}: {digest(data)[:8]}")
            self.edits[area, name] = person, digest(data)
            self.homes[digest(data)] = area
            person.client.write(person.place(area) + name, data)

    def choose_mount(self):
        return self.random.choice([(one, area) for one in self.people for area in one.mounts if one.sees(area)])

    def move(self, person, area, folder, name, is_in_app):
        old, person.places[area] = person.places[area], f"{folder}{name}/"
        if is_in_app:
            person.client.move(old, folder + name)
        else:
            person.ask("PUT", person.mount_route(old), {"Folder": f"{person.name}/{folder}", "Name": name})
        return f"{person.name} moves {old} to {person.places[area]} {where(is_in_app)}"

    def rename(self, is_in_app):
        person, area = self.choose_mount()
        folder = "".join(filter(person.places[area].startswith, person.shelves))
        yield self.move(person, area, folder, f"Ablage & Co. {next(self.numbers)}", is_in_app)

    def wait_for_rights(self):
        """nextcloudcmd 3.7 deletes no folder, on either side, while it cannot upload an edit."""
        while self.bob.forbidden:
            yield NOT_YET

    def decline(self, is_in_app):
        yield from self.wait_for_rights()
        person, area = self.choose_mount()
        route = person.mount_route(person.places[area])
        if is_in_app:
            self.settle()  # a mount with news would come back
            self.delete_in_app(person, person.places[area])
        else:
            self.sync(person)  # declining frees the name, so unsent edits would become private files
            person.send("DELETE", route)
        person.declined.add(area)
        yield f"{person.name} declines {person.places[area]} {where(is_in_app)}"
        yield from self.wait_for_rights()  # also needed to take a mount back
        person.ask("PUT", route, {})
        person.declined.remove(area)
        yield f"{person.name} takes {person.places[area]} back"

    def file_away(self, is_in_app):
        """Moves a mount into a new own folder, renames that, and deletes it, which returns the mount to the top."""
        person, area = self.choose_mount()
        shelf, renamed = (f"Shelf {next(self.numbers)}/" for _ in range(2))
        if is_in_app:
            person.client.create_folder(shelf)
        else:
            person.create_folder(f"{person.name}/{shelf}")
        person.shelves.add(shelf)
        yield self.move(person, area, shelf, person.places[area].split("/")[-2], is_in_app)
        if is_in_app:
            person.client.move(shelf, renamed)
        else:
            person.move(f"{person.name}/{shelf}", f"{person.name}/{renamed}")
        person.move_shelf(shelf, renamed)
        yield f"{person.name} renames {shelf} to {renamed} {where(is_in_app)}"
        yield from self.wait_for_rights()
        if is_in_app:
            self.delete_in_app(person, renamed)
        else:
            person.delete(f"{person.name}/{renamed}")
        person.move_shelf(renamed, "")
        yield f"{person.name} deletes {renamed} {where(is_in_app)}"

    def delete_in_app(self, person, folder):
        """The person also destroys the unsent edits in the folder."""
        stored = self.stored()
        for (area, name), (author, version) in list(self.edits.items()):
            if author is person and person.place(area).startswith(folder) and stored[area].get(name) != version:
                del self.edits[area, name]
        person.client.delete(folder)

    def restrict(self):
        """Restricts a folder to both people and to one, and opens it after each."""
        for is_bob_kept in (True, False):
            members = [self.ada.name, self.bob.name] if is_bob_kept else [self.ada.name]
            group = self.ada.ask("POST", self.ada.route(self.board.path) + "?restrict", {"Members": members})["Group"]
            self.board.path = group + "/"
            if not is_bob_kept:
                self.bob.forbidden.add(self.board)
            yield f"{RESTRICTED} is restricted to {' and '.join(members)}"
            self.ada.send("POST", self.ada.route(self.board.path) + "?unrestrict")
            self.board.path = self.sales.path + RESTRICTED
            self.bob.forbidden.discard(self.board)
            yield f"{RESTRICTED} is opened"

    def rename_group(self):
        old, self.sales_name = self.sales_name, f"Продажи {next(self.numbers)}"
        self.ldap.rename(old, self.sales_name)
        self.ldap.follow(lambda: self.group(self.sales)["DisplayName"] == self.sales_name, "the group is renamed")
        yield f"{old} is renamed to {self.sales_name} in LDAP"

    def leave_group(self):
        self.ldap.change_member(self.lab_name, "delete", "interns")
        self.ldap.follow(lambda: self.bob.name not in self.group(self.lab)["Members"], "the member has left")
        self.bob.forbidden.add(self.lab)
        yield f"the team of {self.bob.name} leaves {self.lab_name} in LDAP"
        self.ldap.change_member(self.lab_name, "add", "interns")
        self.ldap.follow(lambda: self.bob.name in self.group(self.lab)["Members"], "the member is back")
        self.bob.forbidden.remove(self.lab)
        yield f"the team of {self.bob.name} returns to {self.lab_name}"

    def group(self, area):
        return next(one for one in self.admin.ask("GET", "admin/accounts") if one["Name"] + "/" == area.path)

    def settle(self):
        """Syncs in turn until all is as it should be."""
        for count, person in enumerate(self.random.sample(self.people, 2) * SETTLING_SYNCS):
            self.sync(person)
            try:
                if count >= len(self.people):
                    return self.check()
            except Failed as error:
                fault = error
        self.story += [person.client.warnings() for person in self.people]
        raise fault

    def sync(self, person):
        """The sync fails while the person has edits in a folder that is gone, but the node must never fail."""
        had = set(person.client.tree().values())
        self.proxy.reset()
        self.story.append(f"{person.name} syncs" + ("" if person.client.try_sync() else " and fails"))
        self.syncs += 1
        tree = person.client.tree()
        for path, version in tree.items():
            if version in self.homes.keys() - had and not person.sees(self.homes[version]):
                raise Failed(f"{person.name} has got {path} without a right")
        for method, url, _, status in self.proxy.requests:
            path = url.partition(f"/dav/files/{person.name}/")[2]
            if path and (method not in ("PROPFIND", "GET", "PUT") or status >= 400):
                self.story.append(f"    {status} {method} {path}")
            if status >= 500:
                raise Failed("a node has failed")
            if method == "GET" and path in tree and tree[path] in had:
                raise Failed(f"{person.name} has downloaded {path} again")

    def stored(self):
        """Returns the digests of the files of each area, by name. A file elsewhere is a private copy, or misplaced."""
        areas = {area.path: area for area in self.areas}
        stored = {area: {} for area in self.areas}
        for top, reader in {area.path.split("/")[0] + "/": area.reader for area in self.areas}.items():
            for entry in reader.entries(top, "recursive"):
                folder, _, name = (top + entry["Name"]).rpartition("/")
                if entry["Kind"] == "file":
                    if folder + "/" not in areas:
                        raise Failed(f"no one wrote {folder}/{name}")
                    stored[areas[folder + "/"]][name] = reader.digest(f"{folder}/{name}", entry)
        return stored

    def check(self):
        stored = self.stored()
        waiting = {person: {} for person in self.people}  # edits that must stay on the computer, by path
        for (area, name), (author, version) in self.edits.items():
            if stored[area].get(name) != version and version not in author.client.conflict_copies:
                if author.sees(area):
                    raise Failed(f"the drive lacks the edit {version[:8]} of {author.place(area)}{name}")
                waiting[author][author.place(area) + name] = version
        for person in self.people:
            files = dict(waiting[person])
            for area in filter(person.sees, self.areas):
                files |= {person.place(area) + name: version for name, version in stored[area].items()}
            # nextcloudcmd 3.7 leaves a folder as it is while it cannot upload an edit in it.
            hidden = [person.place(area) for area in person.declined | person.forbidden]
            stuck = tuple(place for place in hidden if any(path.startswith(place) for path in files))
            tree = person.client.tree()
            files = {path: version for path, version in tree.items() if path.startswith(stuck)} | files
            paths = [*person.shelves, *files, *(person.place(area) for area in filter(person.sees, self.areas))]
            folders = {path[: end + 1]: None for path in paths for end in range(len(path)) if path[end] == "/"}
            require_equal(files | folders, tree, person.name)
            for area in person.forbidden:
                for name in stored[area]:
                    self.require_refused(person, area, name)
        self.waiting_edits += sum(map(len, waiting.values()))

    def require_refused(self, person, area, name):
        for folder in [area.path] + ([area.outer.path + RESTRICTED] if area.outer else []):
            try:
                person.send("GET", person.route(folder + name))
            except Refused as refusal:
                if refusal.status in (403, 404):
                    continue
            raise Failed(f"{person.name} is not refused {folder}{name}")

    def summary(self):
        copies = sum(len(person.client.conflict_copies) for person in self.people)
        return (
            f"{self.changes} changes, {self.syncs} syncs, {copies} conflict copies, "
            f"{self.waiting_edits} times an edit waited on its computer"
        )


def where(is_in_app):
    return "in the app" if is_in_app else "through the API"
