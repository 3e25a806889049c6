"""Reduces botocore's model of a service to what Tasuki needs and the SDK for Java has."""

import re
from typing import Any

from authorization import Authorization, Json
from botocore import xform_name
from botocore.exceptions import DataNotFoundError
from botocore.loaders import Loader
from sdk import SdkModule, folded

# Where the AWS CLI has another name for a service.
COMMANDS = {"codedeploy": "deploy", "config": "configservice", "s3": "s3api"}

# Members to which the SDK gives another name, by service, shape and name in the API.
RENAMED = {
    "cloudformation ListStacksInput StackStatusFilter": "stackStatusFilters",
    "cognito-idp AccountTakeoverActionType Notify": "SendNotification",
    "dynamodb AttributeValue NULL": "NUL",
    "ec2 FpgaImage Public": "isPublic",
    "ec2 Image Public": "PublicLaunchPermissions",
    "s3 CopyObjectRequest Bucket": "DestinationBucket",
    "s3 CopyObjectRequest Key": "DestinationKey",
    "s3 UploadPartCopyRequest Bucket": "DestinationBucket",
    "s3 UploadPartCopyRequest Key": "DestinationKey",
    "sns AddPermissionInput AWSAccountId": "AWSAccountIds",
    "sns AddPermissionInput ActionName": "ActionNames",
}

# Members that the SDK has, but cannot send or read.
UNSENDABLE = {
    # They need SigV4a, and so a native library.
    "events PutEventsRequest EndpointId",
    "sesv2 SendBulkEmailRequest EndpointId",
    "sesv2 SendEmailRequest EndpointId",
    # A map in botocore, a list of maps in the SDK.
    "health EntityFilter tags",
    "health EventFilter tags",
    # They stand in the body of a GET, which the SDK's HTTP client leaves out.
    "efs DescribeAccountPreferencesRequest MaxResults",
    "efs DescribeAccountPreferencesRequest NextToken",
    "opensearch DescribeDomainAutoTunesRequest MaxResults",
    "opensearch DescribeDomainAutoTunesRequest NextToken",
    # The SDK looks for it under another spelling than AWS sends.
    "guardduty Ec2LaunchTemplate Version",
}

# Optional in the model, but with this SDK nothing else names what is to be changed.
REQUIRED = {
    "FailoverDBClusterMessage DBClusterIdentifier",
    "TerminateInstanceInAutoScalingGroupType InstanceId",
}

# AWS does not mark every secret as sensitive. The reviewed table corrects both.
SECRET_NAME = re.compile(
    "(passwords?|passphrase|userdata|clientsecret|(private|secretaccess|preshared|auth)key"
    "|(session|auth|authorization|access|bearer|secret)token|activationcode|(presigned|download|upload)url)$",
    re.IGNORECASE,
)

NOTHING = "(nothing)"


class Reduction:
    """The entries of one service's file: see ModelFile.java and the records beside it."""

    def __init__(self, service: str, sdk: SdkModule, reference: Json) -> None:
        # Not ~/.aws/models, and none of botocore's own additions.
        self.loader = Loader(
            [Loader.BUILTIN_DATA_PATH], include_default_search_paths=False, include_default_extras=False
        )
        self.service = service
        self.sdk = sdk
        self.model: Json = self.loader.load_service_model(service, "service-2")
        self.pagers = self.optional_model("paginators-1", "pagination")
        self.waiters = self.optional_model("waiters-2", "waiters")
        self.iam = Authorization(reference, service, self.model["metadata"])
        self.shapes: dict[str, Json] = {NOTHING: {"type": "STRUCTURE", "members": []}}

    def optional_model(self, kind: str, key: str) -> Json:
        try:
            return self.loader.load_service_model(self.service, kind)[key]
        except DataNotFoundError:
            return {}

    def entries(self) -> dict[str, Json]:
        metadata = self.model["metadata"]
        entries = {
            "service": {
                "title": metadata["serviceFullName"],
                "uid": metadata["uid"],
                "sdkPackage": self.sdk.folder.replace("/", "."),
                "sdkClient": self.sdk.client,
                "command": COMMANDS.get(self.service, self.service),
                "iamPrefix": self.iam.prefix,
            }
        }
        actions = set(self.iam.known["privileges"])
        in_sdk = self.sdk.operations()
        for name, operation in self.model["operations"].items():
            if folded(name) in in_sdk:
                entries[f"operation {name}"] = self.operation({**operation, "name": name}, *in_sdk[folded(name)])
                actions.update(entries[f"operation {name}"]["iam"])
        entries.update({f"action {name}": self.iam.action(name) for name in actions})
        entries.update({f"shape {name}": shape for name, shape in self.shapes.items()})
        return entries

    def operation(self, operation: Json, method: str, request: str, response: str) -> Json:
        name = operation["name"]
        takes = self.keep(operation.get("input", {}).get("shape", NOTHING), request)
        answers = self.keep(operation.get("output", {}).get("shape", NOTHING), response)
        needed = self.iam.needed(operation)
        return {
            "name": name,
            "sdkMethod": method,
            "sdkRequest": request,
            "command": xform_name(name, "-"),
            "input": takes,
            "output": answers,
            "token": self.token(takes),
            "streams": any(
                self.trait(member, "streaming") for shape in (takes, answers) for member in self.members(shape).values()
            ),
            "paging": self.paging(name, takes, answers),
            "waiters": [
                {"name": key, "delaySeconds": one["delay"], "attempts": one["maxAttempts"], "acceptors": one["acceptors"]}
                for key, one in self.waiters.items()
                if one["operation"] == name
            ],
            "errors": sorted({self.error_code(error["shape"]) for error in operation.get("errors", [])}),
            "access": self.iam.action(needed[0])["access"],
            "iam": needed,
        }

    def error_code(self, shape: str) -> str:
        return self.model["shapes"][shape].get("error", {}).get("code", shape)

    def members(self, shape: str) -> Json:
        return self.model["shapes"].get(shape, {}).get("members", {})

    def trait(self, member: Json, name: str) -> bool:
        return bool(member.get(name) or self.model["shapes"][member["shape"]].get(name))

    def token(self, takes: str) -> str | None:
        for name, member in self.members(takes).items():
            # Athena also marks the id of the query that is to be stopped.
            if member.get("idempotencyToken") and re.search("token|requestid", name, re.IGNORECASE):
                return self.path(takes, name)
        return None

    def paging(self, operation: str, takes: str, answers: str) -> Json | None:
        pager = self.pagers.get(operation) or self.unlisted_pager(takes, answers)

        def paths(shape: str, key: str) -> list[str | None]:
            value: Any = pager.get(key, [])
            return [self.path(shape, one) for one in ([value] if isinstance(value, str) else value)]

        inputs, outputs = paths(takes, "input_token"), paths(answers, "output_token")
        if not inputs or None in inputs + outputs:
            return None
        return {
            "inputTokens": inputs,
            "outputTokens": outputs,
            "limit": next(iter(paths(takes, "limit_key")), None),
            "more": next(iter(paths(answers, "more_results")), None),
            "results": [path for path in paths(answers, "result_key") if path],
        }

    def unlisted_pager(self, takes: str, answers: str) -> Json:
        """botocore lists no pager for many operations that have the usual token and one list."""
        answered = self.members(answers)
        tokens = [name for name in self.members(takes) if re.fullmatch("[Nn]ext(Page)?Token", name) and name in answered]
        lists = [name for name, member in answered.items() if self.model["shapes"][member["shape"]]["type"] == "list"]
        return {"input_token": tokens, "output_token": tokens, "result_key": lists} if len(lists) == 1 else {}

    def path(self, shape: str, api_path: str) -> str | None:
        """A path with the names of the SDK; None if it is more than names, or the SDK lacks one."""
        names = []
        for step in api_path.split("."):
            member = next((one for one in self.shapes[shape]["members"] if one["apiName"] == step), None)
            if member is None:
                return None
            names.append(member["name"])
            shape = member["shape"]
        return ".".join(names)

    def keep(self, name: str, model_class: str | None) -> str:
        """Adds a shape and all that it holds. model_class is the SDK's for the first structure in it."""
        if name in self.shapes:
            return name
        shape = self.model["shapes"][name]
        kind = "document" if shape.get("document") else shape["type"]
        members: list[Json] = []
        self.shapes[name] = {
            "type": kind.upper(),
            "members": members,
            "words": shape.get("enum"),
            "union": shape.get("union"),
            **{bound: str(shape[bound]) for bound in ("min", "max") if bound in shape},
        }
        if kind == "structure":
            if model_class is None:
                raise ValueError(f"the SDK has no class for the structure {name} of {self.service}")
            in_sdk = self.sdk.members(model_class)
            for api_name, member in shape["members"].items():
                full_name = f"{self.service} {name} {api_name}"
                renamed = RENAMED.get(full_name)
                found = self.in_sdk(renamed or api_name, shape, in_sdk)
                if found and full_name not in UNSENDABLE:
                    required = api_name in shape.get("required", []) or f"{name} {api_name}" in REQUIRED
                    members.append({**self.member(api_name, member, *found), "renamed": renamed, "required": required})
        else:
            members.extend(self.member(key, shape[key], key, model_class) for key in ("member", "key", "value") if key in shape)
        return name

    @staticmethod
    def in_sdk(name: str, shape: Json, in_sdk: dict[str, tuple[str, str | None]]) -> tuple[str, str | None] | None:
        """The SDK adds "Value" to a name that Java reserves, such as "return"."""
        suffixed = folded(name) + "value"
        if folded(name) in in_sdk or suffixed in map(folded, shape["members"]):
            return in_sdk.get(folded(name))
        return in_sdk.get(suffixed)

    def member(self, api_name: str, member: Json, name: str, model_class: str | None) -> Json:
        shape = self.model["shapes"][member["shape"]]
        holds_text = shape["type"] in ("string", "blob", "list", "structure") and "enum" not in shape
        return {
            "name": name,
            "apiName": api_name,
            "shape": self.keep(member["shape"], model_class),
            "secret": self.sensitive(member) or (holds_text and SECRET_NAME.search(name) is not None),
        }

    def sensitive(self, member: Json) -> bool:
        """A list or map of what is sensitive is so as a whole."""
        shape = self.model["shapes"][member["shape"]]
        element = shape.get("member") or shape.get("value")
        return self.trait(member, "sensitive") or (element is not None and self.sensitive(element))
