# A user with an access key, and a role, in moto.
setup:
  - { operation: iam:CreateUser, with: { UserName: shop-deploy } }
  - { operation: iam:CreateAccessKey, with: { UserName: shop-deploy }, as: made/key }
  - operation: iam:CreateRole
    with:
      RoleName: shop-api
      Path: /apps/
      AssumeRolePolicyDocument: '{"Version":"2012-10-17","Statement":[{"Effect":"Allow","Principal":{"Service":"pods.eks.amazonaws.com"},"Action":"sts:AssumeRole"}]}'
  - operation: iam:PutRolePolicy
    with:
      RoleName: shop-api
      PolicyName: orders
      PolicyDocument: '{"Version":"2012-10-17","Statement":[{"Effect":"Allow","Action":"s3:GetObject","Resource":"*"}]}'
answers:
  - operation: iam:SimulatePrincipalPolicy
    answer: { EvaluationResults: [{ EvalActionName: "${request.ActionNames.0}", EvalDecision: allowed }] }
